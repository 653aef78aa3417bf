/// Compares the map with that of another member, and copies the differences.
///
/// | Class | Task |
/// |---|---|
/// | [MapSync], [DeletionSync] | find the differing entries and deletions by their hashes |
/// | [Copier] | asks one member at a time |
/// | [CopyVerifier], [MapAgreement] | with security: accept only what two members report |
/// | [UnconfirmedDeletions] | with security: repeats a deletion that only this node knows |
///
/// This package is internal and can change in any release.
package dev.rumor.state.sync;
