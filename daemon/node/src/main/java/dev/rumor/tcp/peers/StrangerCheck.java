package dev.rumor.tcp.peers;

import dev.rumor.protocol.links.KnownMembers;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.message.Message;
import org.jspecify.annotations.NullMarked;

/// Keeps two clusters with the same name apart when a node of one gets the address of a member of the other.
///
/// Only a connection to a seed may join nodes that know nothing of each other. Every other connection names the
/// member that it expects. Names can be equal in both clusters, so the check uses origins, which are random. It
/// precedes the core, where the hello message of a stranger could raise the cluster version or stop a node with
/// the same name.
@NullMarked
final class StrangerCheck {

    enum Result {
        PASS,
        /// This node does not know its cluster yet. The peer will connect again.
        UNDECIDED,
        STRANGER
    }

    private StrangerCheck() {}

    /// Checks a peer that has connected to this node.
    ///
    /// @param isJoining whether this node may soon get a member list from elsewhere
    static Result ofCaller(KnownMembers known, Origin caller, Origin expected, boolean isJoining) {
        if (known.contains(expected) || known.contains(caller)) {
            return Result.PASS;
        }
        if (!known.isAlone()) {
            return Result.STRANGER;
        }
        if (isJoining) {
            return Result.UNDECIDED;
        }
        // A member that has lost its data directory knows only its name.
        return expected.name().equals(known.self().name()) ? Result.PASS : Result.STRANGER;
    }

    /// Checks an answer that does not repeat the expected member, such as a refusal.
    static boolean isAnswerOfStranger(KnownMembers known, Origin expected, Message answer) {
        return switch (answer) {
            case Message.Hello hello ->
                !hello.origin().name().equals(expected.name()) && !known.contains(hello.origin());
            case Message.Refusal refusal ->
                refusal.reason() == Message.Refusal.Reason.WRONG_CLUSTER
                        || refusal.reason() == Message.Refusal.Reason.NAME_IN_USE
                                && !refusal.name().equals(expected.name());
            default -> false;
        };
    }
}
