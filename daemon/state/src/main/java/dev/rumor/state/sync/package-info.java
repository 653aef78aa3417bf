/// Compares the map with that of another member, and copies the differences.
///
/// | Class | Task |
/// |---|---|
/// | [MapSync], [DeletionSync] | find the differing entries and deletions by their hashes |
/// | [Copier] | asks one member at a time |
/// | [CopyVerifier], [MapAgreement] | with security: accept only what two members report |
/// | [UnconfirmedDeletions] | with security: repeats a deletion that only this node knows |
///
/// A node that has a gap in the log of a member also accepts the values of this member from its map, because the member
/// could sign them anyway. The only holder of a `--while-up` value whose record is lost does not repeat it, but ends it
/// once its writer reports that it lacks the key.
///
/// This package is internal and can change in any release.
package dev.rumor.state.sync;
