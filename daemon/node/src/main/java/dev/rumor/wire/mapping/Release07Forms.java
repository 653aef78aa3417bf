package dev.rumor.wire.mapping;

import dev.rumor.client.wire.Release;
import dev.rumor.proto.client.v2.ClientReply;
import dev.rumor.proto.client.v2.HandlingReply;
import dev.rumor.proto.client.v2.JobReport;
import java.util.Collections;
import org.jspecify.annotations.NullMarked;

/// The forms in which the clients and members of release 0.7 state facts about consumers and jobs. That release has no
/// fields for them. Delete this class with the support for it.
@NullMarked
public final class Release07Forms {

    /// A client compares the whole result with this one.
    private static final HandlingReply.Result CUT_SHORT = HandlingReply.Result.newBuilder()
            .setState("unknown")
            .setDescription("unknown: the daemon has stopped before the end of the wait")
            .build();

    /// Keeps a reply below the size of a frame.
    private static final int MAX_RESULTS = 20_000;

    private Release07Forms() {}

    /// @param client as in `VersionsRequest`; empty if the client has not stated its release
    public static boolean areNeededBy(String client) {
        return client.isEmpty() || Release.isBefore(client, "0.8");
    }

    static boolean isWatch(JobReport report) {
        return report.getFile().equals("-");
    }

    public static ClientReply forClient(ClientReply reply) {
        if (reply.hasHandling()) {
            return reply.toBuilder()
                    .setHandling(withCopies(reply.getHandling()))
                    .build();
        } else if (reply.hasAwaitJobs()) {
            return reply.toBuilder()
                    .setAwaitJobs(withCopies(reply.getAwaitJobs()))
                    .build();
        } else if (reply.getBroadcast().hasHandling()) {
            ClientReply.Builder old = reply.toBuilder();
            old.getBroadcastBuilder()
                    .setHandling(withCopies(reply.getBroadcast().getHandling()));
            return old.build();
        }
        return reply;
    }

    /// Each process has a result of its own, and only the first one has the reply.
    private static HandlingReply withCopies(HandlingReply reply) {
        HandlingReply.Builder old = HandlingReply.newBuilder();
        for (HandlingReply.Result each : reply.getResultsList()) {
            HandlingReply.Result first = each.getCutShort()
                    ? CUT_SHORT
                    : each.toBuilder().clearFurtherProcesses().build();
            old.addResults(first);
            if (old.getResultsCount() < MAX_RESULTS) {
                old.addAllResults(Collections.nCopies(
                        each.getFurtherProcesses(),
                        first.toBuilder().clearReply().build()));
            }
        }
        return old.build();
    }
}
