/// With security, removes all statements about other members that have no proof, before the other components see a
/// message. See `docs/reference/threat-model.md`.
///
/// | Class | Task |
/// |---|---|
/// | `MessageVerifier` | checks records, receipts and commits |
/// | `EntryVerifier` | checks the entries of the member list |
/// | `DisputedRemovals` | informs a removed member, or undoes a removal with which no other member agrees |
///
/// A node accepts these statements of a peer:
///
/// * Records, if the peer is their origin, or the origin has signed the running hash of their run.
/// * The entry of a member, if this member has signed it. With an authority, it also contains the certificate.
/// * A change of the services, checks or tags of a member, if this member is the origin of the change.
/// * The liveness report of a member, if this member has signed it. A link counts only if both ends report it.
/// * A receipt, if it is that of the peer, or its member has signed it for a detour.
/// * A commit, if the peer is the origin, or the origin has signed it. If the origin is absent, each node collects the
///   receipts directly.
/// * A position that the own log lacks, if it has the seal or the signature of this node, or a second member reports
///   such a position too. The directory was then copied, and the node continues with a new origin. If it has trimmed
///   that part of its log, members with the other continuation report a gap, and follow it.
/// * That a copy of this node is running, if the statement is fresh and signed with the key of this node.
/// * A gap in the log of a member, if the peer is this member, or a second member reports the gap too.
/// * The removal of a member, if this member or an admin has signed it, a majority has removed the member, or this node
///   knows that it has been absent for about `--forget-after`. Two members of that majority must have listed the member
///   themselves, because a new member only repeats the removals of its seed.
/// * A higher cluster version, if all members allow it, the others are absent, or a second member states it too.
/// * New and former members, if the peer has added fewer than 1,000 in this hour.
///
/// Half of the running hash is a *seal*: 32 bits that only the key of the origin can compute. A node checks one seal
/// per second for each peer, so a member would need about a century to guess one. In runs from before the cluster
/// version 0.5, the seal is 16 bits of the record number, and a peer has one attempt per day and start of the node.
///
/// This package is internal and can change in any release.
package dev.rumor.protocol.trust;
