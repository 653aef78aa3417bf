package dev.rumor.simulation.scenario;

import static dev.rumor.simulation.scenario.KeyCluster.ROOMY;
import static dev.rumor.simulation.scenario.KeyCluster.TIGHT;
import static dev.rumor.simulation.scenario.KeyCluster.put;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.cluster.Branch;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Position;
import dev.rumor.protocol.log.Run;
import dev.rumor.protocol.message.Message;
import dev.rumor.simulation.SimulatedHost;
import dev.rumor.simulation.SimulationObserver;
import dev.rumor.simulation.SimulationOptions;
import dev.rumor.simulation.disk.SimulatedDisk;
import dev.rumor.simulation.time.Delay;
import dev.rumor.state.entry.Draft;
import dev.rumor.state.entry.KeyEntry;
import dev.rumor.state.entry.StateRecordId;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Two copies of a data directory have written keys under the same origin.
class DividedLogScenarioTest {

    private KeyCluster cluster;

    /// The second host writes "first" with the first host. It then writes "second" on a backup, with the last host.
    ///
    /// @param millisLater 0 gives both records the same number
    /// @param otherRecords the first host writes these before, which changes the hashes of later records
    private void writeTwoContinuations(boolean hasCommonRecord, int millisLater, int otherRecords) {
        cluster = new KeyCluster(SimulationOptions.of(3, 1).joining().withDiskHistory(), ROOMY);
        SimulatedHost writer = cluster.host(1);
        cluster.host(0).start();
        writer.start();
        cluster.run(10);
        cluster.host(0).broadcast(otherRecords, 1);
        cluster.run(1);
        if (hasCommonRecord) {
            cluster.write(1, put("common", "value"));
        }
        SimulatedDisk backup = writer.disk().copy(1, false);
        long firstMillis = writer.wallMillis();
        cluster.write(1, put("first", "value"));
        cluster.host(0).kill();
        writer.kill();
        writer.replaceDisk(backup, "a backup");
        writer.start();
        cluster.run(5);
        writer.setClockOffset(Duration.ofMillis(firstMillis + millisLater - writer.wallMillis()));
        cluster.write(1, put("second", "value"));
        cluster.host(2).start();
        cluster.run(10);
        assertThat(cluster.get(2, "second")).isNotNull();
    }

    /// If both records have the same number, their hashes decide which one moves.
    @ParameterizedTest
    @CsvSource({"1, 1", "0, 1", "0, 2", "0, 3", "0, 4"})
    void aRestartReadsADividedLogAgain(int millisLater, int otherRecords) {
        writeTwoContinuations(false, millisLater, otherRecords);
        SimulatedHost host = cluster.host(2);
        // A save of the map that begins during the move does not end before the crash.
        cluster.onEffect(2, Effect.MoveRecords.class::isInstance, () -> {
            host.setSyncDelay(Delay.constant(Duration.ofSeconds(4)));
            cluster.simulation.scheduleAfter(
                    Duration.ofMillis(50), () -> host.setSyncDelay(Delay.constant(Duration.ofMillis(1))));
        });
        cluster.host(0).start();
        cluster.runUntil(() -> cluster.get(2, "first") != null);

        cluster.cutOff(2);
        cluster.restart(2);
        cluster.run(5);

        assertThat(cluster.map(2).stream("").toList()).extracting(KeyEntry::key).containsExactly("first", "second");
    }

    @Test
    void aMapDoesNotWaitForTheRecordsBeforeABranch() {
        writeTwoContinuations(true, 1, 1);
        SimulatedDisk disk = cluster.host(0).disk();
        // No other map can help as soon as the branch has arrived.
        cluster.onEffect(
                0,
                effect -> effect instanceof Effect.Append(Run run) && isOfBranch(disk, run),
                () -> cluster.cutOff(0));

        cluster.host(0).start();
        cluster.run(20);

        assertThat(cluster.host(0).connections()).noneMatch(cluster.host(0)::isAccepted);
        assertThat(cluster.get(0, "second")).isNotNull();
    }

    private static boolean isOfBranch(SimulatedDisk disk, Run run) {
        return disk.entries().stream()
                .anyMatch(entry ->
                        entry instanceof Branch branch && branch.target().equals(run.origin()));
    }

    /// The source has passed the number of the value in another continuation, and has removed a newer tombstone.
    @Test
    void anAnswerThatANewBranchHasOvertakenDeletesNoValue() {
        cluster = KeyCluster.started(2, TIGHT);
        cluster.write(0, put("kept", "value"), Draft.delete("deleted"));
        cluster.runUntil(() -> cluster.map(1).removedTimestamp() > 0);
        Origin divided = new Origin("divided", 1);
        cluster.applyWithoutRecord(0, new StateRecordId(divided, 5), "key", "value");
        cluster.map(1).skip(divided, 9);
        cluster.simulation.observe(new SimulationObserver() {
            @Override
            public void messageSent(SimulatedHost from, SimulatedHost to, Message message, int bytes) {
                if (to == cluster.host(0) && message instanceof Message.StateSync) {
                    Branch branch = new Branch(divided, new Position(5, cluster.simulation.now()));
                    cluster.simulation.scheduleAfter(Duration.ZERO, () -> receive(to, branch));
                }
            }
        });

        cluster.run(40);

        assertThat(cluster.get(0, "key")).isNotNull();
    }

    private static void receive(SimulatedHost host, Branch branch) {
        long link = host.connections().getFirst().number();
        host.handle(new Event.Received(link, new Message.Entries(List.of(branch), false)));
    }
}
