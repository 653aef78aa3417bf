/// With security, removes all statements about other members that have no proof, before the other components see a
/// message. See `docs/reference/threat-model.md`.
///
/// | Class | Task |
/// |---|---|
/// | `MessageVerifier` | checks records, receipts and commits |
/// | `EntryVerifier` | checks the entries of the member list |
/// | `DisputedRemovals` | informs a removed member, or undoes a removal with which no other member agrees |
///
/// This package is internal and can change in any release.
package dev.rumor.protocol.trust;
