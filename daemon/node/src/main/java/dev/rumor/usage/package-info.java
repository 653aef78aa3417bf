/// Notes which clients of this member use which keys, and asks the other members for theirs.
///
/// This package is internal and can change in any release.
@NullMarked
package dev.rumor.usage;

import org.jspecify.annotations.NullMarked;
