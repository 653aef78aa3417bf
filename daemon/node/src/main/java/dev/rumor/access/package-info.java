/// Replicates grants and revocations. They are not keys: any member can overwrite or delete a key, and a member with a
/// faulty disk or too little memory stops applying keys.
///
/// | Class | Purpose |
/// |---|---|
/// | `ClusterAccess` | the entry point; applies, saves and logs each change |
/// | `StatementSet` | decides which statements a node keeps |
/// | `StatementSync` | pulls the statements that a linked member has and this node lacks |
/// | `ReceiptQuestion`, `Receipt` | pass new statements to all members, and report where they hold |
/// | `Evictions`, `StatedAdmins` | find out whether the members accept an eviction |
/// | `StatementFile` | the file in the data directory |
///
/// This package is internal and can change in any release.
@NullMarked
package dev.rumor.access;

import org.jspecify.annotations.NullMarked;
