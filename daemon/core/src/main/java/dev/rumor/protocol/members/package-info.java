/// The member list and the cluster version. All nodes merge the same entries, so all lists become equal.
///
/// | Class | Task |
/// |---|---|
/// | `Membership` | the member list, and the verdicts about absent members |
/// | `VersionAgreement` | raises the cluster version, and refuses peers that do not allow it |
///
/// This package is internal and can change in any release.
package dev.rumor.protocol.members;
