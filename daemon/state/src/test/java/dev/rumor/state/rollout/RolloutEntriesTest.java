package dev.rumor.state.rollout;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rumor.protocol.Status;
import dev.rumor.protocol.cluster.Member;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.version.ClusterVersion;
import dev.rumor.state.TestNode;
import dev.rumor.state.entry.Attributes;
import dev.rumor.state.entry.Draft;
import dev.rumor.state.entry.InvalidStateException;
import dev.rumor.state.entry.KeyEntry;
import dev.rumor.state.entry.Rank;
import dev.rumor.state.entry.RolloutKeys;
import dev.rumor.state.entry.StateRecordId;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// What a member concludes from the entries of a rollout in its map.
class RolloutEntriesTest {

    private static final String ID = "r";

    private final TestNode starter = new TestNode("starter");
    private final TestNode target = new TestNode("target");
    private final TestNode.Logged base = new TestNode("writer").put("k", "old");

    /// Starts a rollout whose base the starter may lack.
    private Rollout start() throws InvalidStateException {
        target.receive(base);
        RolloutDefinition definition = new RolloutDefinition(
                starter.origin.name(),
                List.of(new RolloutDefinition.Item(target.map.find("k"), "new".getBytes(UTF_8), Attributes.NONE)),
                List.of("all"),
                List.of(new RolloutDefinition.Target(target.origin, 0, false)),
                Duration.ofSeconds(5),
                0);
        starter.write(Draft.put(RolloutKeys.definition(ID), definition.encode()));
        return new Rollout(starter.map.find(RolloutKeys.definition(ID)), starter.map, 0);
    }

    private RolloutTally tally(Rollout rollout, Duration age) {
        List<Status.MemberStatus> members = Stream.of(starter, target)
                .map(each -> new Member(each.origin, 1, true, 0, false, List.of(), "0.7.0"))
                .map(each -> new Status.MemberStatus(each, Status.Reachability.CONNECTED))
                .toList();
        return new RolloutTally(
                rollout,
                new Status(starter.origin, true, members, List.of(), 0, 0, ClusterVersion.LOWEST, List.of()),
                age.toNanos(),
                null,
                any -> false);
    }

    private void receiveHealthyReport(Origin from) {
        byte[] notes = RolloutNote.encode(new TreeMap<>(Map.of(ID, RolloutNote.of(RolloutNote.Step.HEALTHY, ""))));
        TestNode.Logged report = target.write(Draft.put(RolloutKeys.reports(from.name()), notes));
        starter.map.apply(new StateRecordId(from, report.id().number()), report.clock(), report.record());
    }

    /// An empty text has one byte, and needs about thirty in memory.
    @Test
    void no_entry_can_fill_the_heap() throws InvalidStateException {
        List<String> names = Collections.nCopies(300_000, "");
        byte[] notes = RolloutNote.encode(new TreeMap<>(Map.of(ID, RolloutNote.failed(Reason.NONE, names, false))));
        RolloutEnd end = RolloutEnd.of("reason", List.of());
        end.failedGates().put("target", names);
        RolloutDefinition plan = start().definition;
        byte[] targets = planWith(
                plan.items(), Collections.nCopies(300_000, plan.targets().getFirst()));
        byte[] items = planWith(Collections.nCopies(150_000, plan.items().getFirst()), plan.targets());

        String tooMany = "the data has more than 262144 keys and names";
        assertThatThrownBy(() -> RolloutNote.decode(notes)).hasMessage(tooMany);
        assertThat(RolloutEnd.decode(end.encode()).explanation().reason().text())
                .endsWith(tooMany);
        assertThatThrownBy(() -> RolloutDefinition.decode(targets)).hasMessage(tooMany);
        assertThatThrownBy(() -> RolloutDefinition.decode(items)).hasMessage(tooMany);
    }

    private static byte[] planWith(List<RolloutDefinition.Item> items, List<RolloutDefinition.Target> targets) {
        return new RolloutDefinition("starter", items, List.of("all"), targets, Duration.ZERO, 0).encode();
    }

    @Test
    void the_memory_of_a_definition_includes_its_decoded_values_and_members() {
        target.receive(base);
        RolloutDefinition.Item item =
                new RolloutDefinition.Item(target.map.find("k"), new byte[1_000], Attributes.NONE);
        List<RolloutDefinition.Target> targets =
                Collections.nCopies(1_000, new RolloutDefinition.Target(target.origin, 0, false));
        byte[] value = new RolloutDefinition(
                        "starter", Collections.nCopies(100, item), List.of("all"), targets, Duration.ZERO, 0)
                .encode();

        long decoded = KeyEntry.memory(RolloutKeys.definition(ID), value, Attributes.NONE) - KeyEntry.memory(value);

        assertThat(decoded).isBetween(250_000L, 252_000L);
    }

    @Test
    void a_report_does_not_count_for_another_directory_of_its_member() throws InvalidStateException {
        Rollout rollout = start();

        receiveHealthyReport(new Origin(target.origin.name(), 2));
        assertThat(tally(rollout, Duration.ZERO).isStageHealthy()).isFalse();

        receiveHealthyReport(target.origin);
        assertThat(tally(rollout, Duration.ZERO).isStageHealthy()).isTrue();
    }

    @Test
    void a_rollout_pauses_while_the_value_that_it_replaces_is_missing() throws InvalidStateException {
        Rollout rollout = start();
        receiveHealthyReport(target.origin);
        Duration late = Duration.ofMinutes(1);

        assertThat(tally(rollout, late).progress().reason().text())
                .contains("lacks the values that the rollout replaces");

        starter.receive(base);
        assertThat(tally(rollout, late).progress().reason().text()).isEmpty();
    }

    private Rollout complete() throws InvalidStateException {
        starter.receive(base);
        Rollout rollout = start();
        starter.write(tally(rollout, Duration.ZERO).finalWrite(Explanation.NONE).toArray(Draft[]::new));
        rollout.update(List.of(), 0);
        assertThat(rollout.hasLostToEarlierWrite(List.of())).isFalse();
        return rollout;
    }

    @Test
    void a_copied_entry_shows_that_the_final_write_of_a_rival_has_won() throws InvalidStateException {
        Rollout rollout = complete();
        Rank rank = Rank.of(target.map.find("k")).finalWrite("rival");
        target.now += 1_000;
        target.write(Draft.put("k", "other".getBytes(UTF_8)).with(Attributes.NONE.withRank(rank)));

        starter.syncFrom(target);

        assertThat(rollout.hasLostToEarlierWrite(List.of())).isTrue();
    }

    @Test
    void a_final_write_loses_against_a_rival_that_a_later_rollout_has_replaced() throws InvalidStateException {
        Rollout rollout = complete();
        Rank rival = Rank.of(target.map.find("k")).finalWrite("rival");
        target.write(Draft.put("k", "other".getBytes(UTF_8)).with(Attributes.NONE.withRank(rival)));
        RolloutDefinition.Item item =
                new RolloutDefinition.Item(target.map.find("k"), "last".getBytes(UTF_8), Attributes.NONE);
        RolloutDefinition later =
                new RolloutDefinition("target", List.of(item), List.of("all"), List.of(), Duration.ZERO, 0);
        target.write(Draft.put(RolloutKeys.definition("later"), later.encode()));
        target.write(Draft.put("k", item.value()).with(Attributes.NONE.withRank(rival.finalWrite("later"))));

        starter.syncFrom(target);

        Rollout successor = new Rollout(starter.map.find(RolloutKeys.definition("later")), starter.map, 0);
        assertThat(rollout.hasLostToEarlierWrite(List.of(successor))).isTrue();
    }

    @Test
    void a_final_write_loses_against_the_undo_of_a_rival_that_has_the_same_value() throws InvalidStateException {
        Rollout rollout = complete();

        Rank undo = Rank.of(target.map.find("k")).finalWrite("rival").undo();
        starter.receive(target.write(Draft.put("k", "new".getBytes(UTF_8)).with(Attributes.NONE.withRank(undo))));

        assertThat(rollout.hasLostToEarlierWrite(List.of())).isTrue();
    }
}
