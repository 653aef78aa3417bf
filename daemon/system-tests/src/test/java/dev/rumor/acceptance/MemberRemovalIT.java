package dev.rumor.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rumor.client.Address;
import dev.rumor.client.Member;
import dev.rumor.client.RumorClient;
import dev.rumor.client.Status;
import dev.rumor.node.TestTimeout;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests members that leave or are evicted, and the records that they wrote.
@Tag("clusters")
class MemberRemovalIT {

    @TempDir
    private Path directory;

    private final List<DaemonProcess> daemons = new ArrayList<>();
    private final Records expected = new Records();

    @AfterEach
    void stopAll() {
        daemons.forEach(DaemonProcess::close);
    }

    @Test
    void anEvictedMemberBlocksNoCommitsAndCanRejoinWithItsRecords() {
        startThree();
        DaemonProcess n1 = daemons.get(0);
        DaemonProcess n2 = daemons.get(1);
        DaemonProcess n3 = daemons.get(2);
        broadcast(n2, "stored by all");
        daemons.forEach(this::awaitAllRecords);
        n1.kill();
        n2.kill();
        broadcast(n3, "stored only by n3");
        n3.kill();
        n1.start().awaitReady();
        assertThat(run(n1, 1, "evict", "n3", "--yes"))
                .containsExactly("rumor: this node cannot reach a majority of the members, so it removes 'n3' only if "
                        + "you force it (--force)");
        n2.start().awaitReady();

        broadcast(n1, "not stored by n3");
        assertThat(n1.status().logs()).anyMatch(log -> !log.isCommitted());
        assertThat(run(n1, 0, "evict", "n3", "--yes")).containsExactly("n3 was evicted");
        awaitCommitted(List.of(n1, n2));
        await("its removal").until(() -> states(n2).equals(Map.of("n1", "active", "n2", "active")));

        n3.start().awaitReady();
        // A node that reaches no member within two seconds is ready before it learns of its removal.
        await("its new origin")
                .untilAsserted(() -> assertThat(n3.log())
                        .anyMatch(line -> line.contains("was removed from the cluster; its node continues as n3~")));
        daemons.forEach(this::awaitAllRecords);
        awaitCommitted(daemons);
        awaitConnected();
        broadcast(n3, "after its return");
        daemons.forEach(this::awaitAllRecords);
    }

    @Test
    void theLastEphemeralHolderEndsWithAnErrorAfterTheOtherOneHasVanished() throws Exception {
        List<Integer> ports = DaemonProcess.freePorts(2);
        for (int k = 0; k < ports.size(); k++) {
            daemons.add(new DaemonProcess(directory, "n" + (k + 1), ports.get(k), ports, "--ephemeral").start());
        }
        daemons.forEach(DaemonProcess::awaitReady);
        DaemonProcess last = daemons.getFirst();
        run(last, 0, "set", "key", "value", "--wait", "all", "--within", "1m");
        daemons.getLast().kill();
        await("its absence").until(() -> run(last, 0, "members").toString().contains("absent"));
        last.signal("TERM");
        assertThat(last.exitCode()).isEqualTo(1);
        assertThat(last.log()).anyMatch(line -> line.contains("they may be lost"));
    }

    @Test
    void aLeavingMemberHandsOverItsRecordsAndExits() {
        startThree();
        DaemonProcess n1 = daemons.get(0);
        DaemonProcess n3 = daemons.get(2);
        broadcast(n3, "handed over");
        assertThat(run(n3, 0, "leave")).containsExactly("n3 has left the cluster");
        assertThat(n3.exitCode()).isZero();
        assertThat(states(n1)).isEqualTo(Map.of("n1", "active", "n2", "active"));
        broadcast(n1, "without it");
        daemons.removeLast();
        daemons.forEach(this::awaitAllRecords);
        awaitCommitted(daemons);
    }

    @Test
    void aRunningMemberThatIsEvictedJoinsAgain() {
        startThree();
        DaemonProcess n3 = daemons.get(2);
        String origin = n3.status().origin();
        assertThat(run(daemons.get(0), 0, "evict", "n3", "--yes")).containsExactly("n3 was evicted");
        await("a new origin")
                .until(() ->
                        !n3.status().origin().isEmpty() && !n3.status().origin().equals(origin));
        awaitConnected();
        broadcast(n3, "after its return");
        daemons.forEach(this::awaitAllRecords);
    }

    // --- helper methods

    private void startThree() {
        List<Integer> ports = DaemonProcess.freePorts(3);
        for (int k = 0; k < 3; k++) {
            List<Integer> others = new ArrayList<>(ports);
            others.remove(k);
            daemons.add(new DaemonProcess(directory, "n" + (k + 1), ports.get(k), others));
        }
        daemons.forEach(DaemonProcess::start);
        daemons.forEach(DaemonProcess::awaitReady);
        awaitConnected();
    }

    private void awaitConnected() {
        await("three connected daemons")
                .untilAsserted(() -> assertThat(daemons).allSatisfy(each -> {
                    assertThat(each.status().connected()).isEqualTo(2);
                    assertThat(states(each).values()).containsOnly("active");
                }));
    }

    private void broadcast(DaemonProcess daemon, String text) {
        List<String> ids = run(daemon, 0, "broadcast", text);
        expected.add(ids.getFirst(), text);
    }

    /// Runs a command and returns its standard output, or its standard error if it fails.
    private static List<String> run(DaemonProcess daemon, int exitCode, String command, String... arguments) {
        try (Program program = daemon.startCommand(command, arguments)) {
            assertThat(program.exitCode())
                    .as(program.errorLines() + " " + program.outputLines())
                    .isEqualTo(exitCode);
            return exitCode == 0 ? program.outputLines() : program.errorLines();
        }
    }

    private static Map<String, String> states(DaemonProcess daemon) {
        try (RumorClient client = RumorClient.connect(Address.parse(daemon.address()), TestTimeout.LIMIT)) {
            return client.members().stream().collect(Collectors.toMap(Member::name, Member::state));
        }
    }

    private void awaitAllRecords(DaemonProcess daemon) {
        await("all records at " + daemon)
                .untilAsserted(() -> assertThat(daemon.readRecords().differenceFrom(expected))
                        .isEmpty());
    }

    private static void awaitCommitted(List<DaemonProcess> daemons) {
        await("all committed at " + daemons)
                .untilAsserted(() -> assertThat(daemons)
                        .allSatisfy(each -> assertThat(each.status().logs()).allMatch(Status.Log::isCommitted)));
    }
}
