package dev.rumor.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rumor.client.Address;
import dev.rumor.client.Member;
import dev.rumor.client.RecordId;
import dev.rumor.client.RumorClient;
import dev.rumor.client.Status;
import dev.rumor.client.internal.Contents;
import dev.rumor.node.TestTimeout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Broadcasts that wait until other members have stored the record.
@Tag("clusters")
class ReceiptsIT {

    @TempDir
    Path directory;

    @Test
    void aStoppedMemberIsReportedAsMissingUntilItContinues() throws IOException {
        try (FiveDaemons cluster = FiveDaemons.start(directory);
                RumorClient client =
                        RumorClient.connect(Address.parse(cluster.get(0).address()), TestTimeout.LIMIT)) {
            await("five active members").until(() -> isActive(client.members()));
            broadcast(cluster, "all", "before");
            DaemonProcess stopped = cluster.get(4);

            stopped.signal("STOP");
            broadcast(cluster, "majority", "most");
            RecordId missed = broadcast(cluster, "4", "four");
            awaitMissing(cluster, "", "one");
            Path lines = Files.write(directory.resolve("lines"), Collections.nCopies(10_000, "a line"));
            awaitMissing(cluster, "10,000 records ", "--file", lines.toString());
            try (Program status = cluster.get(0).startCommand("status", missed.toString())) {
                assertThat(status.exitCode()).isZero();
                assertThat(status.outputLines()).contains("stored by   4 of 5 active members", "missing at  n5");
            }

            stopped.signal("CONT");
            await("everything committed")
                    .until(() -> client.status().logs().stream().allMatch(Status.Log::isCommitted));
            assertThat(client.receipts(missed)).isEqualTo(new Contents.OfReceipts(5, 5, List.of()).result());
            broadcast(cluster, "all", "after");
            try (Program six = cluster.get(0).startCommand("broadcast", "--wait", "6", "six")) {
                assertThat(six.exitCode()).isEqualTo(1);
            }
        }
    }

    private static RecordId broadcast(FiveDaemons cluster, String wait, String text) {
        try (Program program =
                cluster.get(0).startCommand("broadcast", "--wait", wait, "--within", TestTimeout.OPTION, text)) {
            assertThat(program.exitCode()).as(program.errorLines().toString()).isZero();
            return RecordId.parse(program.outputLines().getFirst());
        }
    }

    /// Repeats the broadcast until only n5 is missing, because on a slow machine others can also be late.
    private static void awaitMissing(FiveDaemons cluster, String count, String... records) {
        List<String> arguments = new ArrayList<>(List.of("--wait", "all", "--within", "1s", "--quiet"));
        arguments.addAll(List.of(records));
        await("only n5 missing").untilAsserted(() -> {
            try (Program program = cluster.get(0).startCommand("broadcast", arguments.toArray(String[]::new))) {
                assertThat(program.exitCode()).isEqualTo(4);
                assertThat(program.errorLines())
                        .containsExactly(
                                "rumor: " + count + "not stored by all active members within 1 s: missing at n5");
            }
        });
    }

    private static boolean isActive(List<Member> members) {
        return members.size() == 5 && members.stream().map(Member::state).allMatch("active"::equals);
    }
}
