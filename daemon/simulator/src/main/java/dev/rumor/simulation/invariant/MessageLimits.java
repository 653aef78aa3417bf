package dev.rumor.simulation.invariant;

import dev.rumor.protocol.message.Message;

/// Checks the size limits of the messages between nodes.
final class MessageLimits {

    private static final int LENGTH_PREFIX_BYTES = 4;
    private static final int MAX_BYTES = (9 << 20) + LENGTH_PREFIX_BYTES;
    private static final int MAX_BYTES_BEFORE_HELLO = 4_096 + LENGTH_PREFIX_BYTES;
    private static final int MAX_LIST_LENGTH = 65_536;

    private MessageLimits() {}

    static void check(Message message, int bytes) {
        Violation.unless(
                bytes <= maxBytes(message), "a message of %d bytes exceeds the limit of its type: %s", bytes, message);
        Violation.unless(
                listLength(message) <= MAX_LIST_LENGTH,
                "a list of %d elements exceeds the limit: %s",
                listLength(message),
                message);
    }

    private static int maxBytes(Message message) {
        return switch (message) {
            case Message.DirectoryQuery _,
                    Message.DirectoryStatus _,
                    Message.Claim _,
                    Message.Hello _,
                    Message.Refusal _ -> MAX_BYTES_BEFORE_HELLO;
            default -> MAX_BYTES;
        };
    }

    private static int listLength(Message message) {
        return switch (message) {
            case Message.Entries it -> it.entries().size();
            case Message.EntryIds it -> it.ids().size();
            case Message.Reports it ->
                Math.max(
                        it.reports().size(),
                        Math.max(it.countdowns().size(), it.suspects().size()));
            case Message.ReportIds it -> it.ids().size();
            case Message.Runs it -> it.runs().size();
            case Message.Fetch it -> it.missing().size();
            case Message.Vector it -> it.stored().size();
            case Message.History it -> it.positions().size();
            case Message.Receipts it -> it.receipts().size();
            case Message.Commits it -> it.commits().size();
            case Message.StatusAnswer it -> it.missing().size();
            case Message.Subscribe it -> it.logs().size();
            case Message.Relayed it ->
                Math.max(
                        it.statements().receipts().size(),
                        it.statements().queried().size());
            case Message.Checkpoint it -> it.marks().size();
            case Message.CheckpointReceipts it -> it.receipts().size();
            case Message.Summary it -> it.hashes().size();
            case Message.Attach _,
                    Message.InTransit _,
                    Message.Query _,
                    Message.QueryAnswer _,
                    Message.AccessSync _,
                    Message.Claim _,
                    Message.DirectoryQuery _,
                    Message.DirectoryStatus _,
                    Message.Hello _,
                    Message.Refusal _,
                    Message.Heartbeat _,
                    Message.Ping _,
                    Message.Pong _,
                    Message.Unavailable _,
                    Message.Digest _,
                    Message.StatusQuery _,
                    Message.StateSync _ -> 0;
        };
    }
}
