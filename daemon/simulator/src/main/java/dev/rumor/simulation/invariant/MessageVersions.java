package dev.rumor.simulation.invariant;

import dev.rumor.protocol.message.Message;
import dev.rumor.protocol.version.ClusterVersion;
import dev.rumor.simulation.SimulatedHost;
import org.jspecify.annotations.NullMarked;

/// Checks that a host receives only messages that its release can decode. All simulated releases run the current
/// code, so they would not notice a newer message themselves.
@NullMarked
final class MessageVersions {

    private MessageVersions() {}

    static void check(SimulatedHost receiver, ClusterVersion supported, Message message) {
        if (supported.isBefore(firstVersion(message))) {
            throw new Violation(receiver + " runs release " + supported + ", but receives " + message);
        }
    }

    private static ClusterVersion firstVersion(Message message) {
        return switch (message) {
            case Message.EntryIds _ -> ClusterVersion.V0_6;
            case Message.AccessSync _, Message.ReportIds _ -> ClusterVersion.V0_5;
            case Message.Heartbeat _,
                    Message.Reports _,
                    Message.Subscribe _,
                    Message.InTransit _,
                    Message.Query _,
                    Message.QueryAnswer _,
                    Message.Claim _,
                    Message.Relayed _,
                    Message.Checkpoint _,
                    Message.CheckpointReceipts _,
                    Message.Summary _ -> ClusterVersion.V0_4;
            case Message.Attach _,
                    Message.Commits _,
                    Message.Digest _,
                    Message.DirectoryQuery _,
                    Message.DirectoryStatus _,
                    Message.Entries _,
                    Message.Fetch _,
                    Message.Hello _,
                    Message.History _,
                    Message.Ping _,
                    Message.Pong _,
                    Message.Receipts _,
                    Message.Refusal _,
                    Message.Runs _,
                    Message.StateSync _,
                    Message.StatusAnswer _,
                    Message.StatusQuery _,
                    Message.Unavailable _,
                    Message.Vector _ -> ClusterVersion.V0_2;
        };
    }
}
