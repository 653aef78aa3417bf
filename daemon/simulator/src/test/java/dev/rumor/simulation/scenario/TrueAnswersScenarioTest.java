package dev.rumor.simulation.scenario;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.Quorum;
import dev.rumor.protocol.Settings;
import dev.rumor.protocol.cluster.Details;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.message.Message;
import dev.rumor.protocol.version.ClusterVersion;
import dev.rumor.simulation.SimulatedHost;
import dev.rumor.simulation.SimulationObserver;
import dev.rumor.simulation.SimulationOptions;
import dev.rumor.state.entry.Draft;
import dev.rumor.state.entry.KeyEntry;
import dev.rumor.state.entry.Lifetime;
import dev.rumor.state.entry.StateEvent;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// What a node reports about keys and receipts is true, or it says that it does not know.
class TrueAnswersScenarioTest {

    private static final Settings.Retention SMALL =
            new Settings.Retention(2_000, 6_000, Duration.ZERO, Settings.WhenFull.MAJORITY);

    private TestCluster cluster;

    private void create(SimulationOptions options) {
        cluster = new TestCluster(options);
        cluster.simulation.useKeys();
    }

    private void start(SimulationOptions options) {
        create(options);
        cluster.simulation.start();
        cluster.run(10);
    }

    private SimulatedHost host(int number) {
        return cluster.host(number);
    }

    private void set(int host, String key, Lifetime lifetime) {
        host(host).write(List.of(Draft.put(key, "value".getBytes(UTF_8)).with(lifetime)));
        cluster.run(1);
    }

    private KeyEntry get(int host, String key) {
        return host(host).replica().map().get(key);
    }

    private void restart(int host) {
        host(host).kill();
        host(host).start();
    }

    private Message.StatusAnswer status(int host, Origin origin, long number) {
        List<Message.StatusAnswer> answers = new ArrayList<>();
        cluster.simulation.observe(new SimulationObserver() {
            @Override
            public void eventHandled(SimulatedHost any, Event event, List<Effect> effects) {
                for (Effect effect : effects) {
                    if (effect instanceof Effect.ReportStatus report) {
                        answers.add(report.status());
                    }
                }
            }
        });
        host(host).handle(new Event.StatusRequested(1L << 40, origin, number));
        cluster.run(3);
        return answers.getFirst();
    }

    // --- synchronisation

    @Test
    void aNodeIsReadyOnlyAfterItHasReachedItsCluster() {
        create(SimulationOptions.of(2, 1).joining());
        host(0).start();
        cluster.run(1);
        set(0, "old", Lifetime.PERMANENT);
        cluster.disconnect(0, 1);
        host(1).start();
        cluster.run(30);
        assertThat(host(1).replica().isReady()).isFalse();
        set(1, "new", Lifetime.PERMANENT);
        assertThat(get(1, "new")).isNotNull();
        restart(1);
        cluster.run(30);
        assertThat(host(1).replica().isReady()).isFalse();

        cluster.simulation.healPartition();
        cluster.run(10);
        assertThat(host(1).replica().isReady()).isTrue();
        assertThat(get(1, "old")).isNotNull();
        assertThat(get(0, "new")).isNotNull();
    }

    @Test
    void aSynchronisedNodeIsReadyAloneAndRemembersItsLastContact() {
        create(SimulationOptions.of(2, 1).joining());
        cluster.simulation.start();
        cluster.run(10);
        set(0, "key", Lifetime.PERMANENT);
        assertThat(host(1).replica().contact().outOfContactSince()).isZero();
        host(0).kill();
        long lost = host(1).wallMillis();
        cluster.run(600);
        restart(1);
        cluster.run(3);
        assertThat(host(1).replica().isReady()).isTrue();
        assertThat(get(1, "key")).isNotNull();
        assertThat(host(1).replica().contact().outOfContactSince()).isBetween(lost, lost + 1_000);
    }

    @Test
    void aNodeThatWasCatchingUpIsReadyAloneToo() {
        start(SimulationOptions.of(3, 1).withSettings(settings -> settings.withRetention(SMALL)));
        set(0, "old", Lifetime.PERMANENT);
        host(2).kill();
        for (int k = 0; k < 100; k++) {
            set(0, "key" + k, Lifetime.PERMANENT);
        }
        cluster.simulation.limitBandwidth(host(0), host(2), 3_000);
        cluster.simulation.limitBandwidth(host(1), host(2), 3_000);
        host(2).start();
        for (int k = 0; k < 100_000 && cluster.effects(Effect.Skip.class).isEmpty(); k++) {
            cluster.simulation.run(Duration.ofMillis(1));
        }
        cluster.simulation.partition((from, to) -> from != 2 && to != 2, "n3 isolated");
        cluster.run(1);
        restart(2);
        cluster.run(5);
        assertThat(get(2, "key99")).isNull();
        assertThat(host(2).replica().isReady()).isTrue();
        assertThat(get(2, "old")).isNotNull();
    }

    // --- receipts

    /// The third member returns while it can reach only the second one, which has trimmed the record.
    private long sendRecordThatOnlyItsOriginKeeps() {
        start(SimulationOptions.of(3, 1)
                .withSettings(each -> each.name().equals("n2") ? each.withRetention(SMALL) : each));
        host(2).stop();
        long request = cluster.broadcastEach(host(0), 1, Quorum.ALL);
        cluster.run(1);
        return request;
    }

    private void trimAtSecondMemberAndStartThird() {
        for (int k = 0; k < 60; k++) {
            cluster.broadcastEach(host(0), 1, Quorum.of(2));
            cluster.run(1);
        }
        assertThat(cluster.effects(Effect.Trim.class)).isNotEmpty();
        cluster.disconnect(0, 2);
        host(2).start();
    }

    @Test
    void aMemberWaitsForTheOriginBeforeItAcceptsAGap() {
        long request = sendRecordThatOnlyItsOriginKeeps();
        trimAtSecondMemberAndStartThird();
        cluster.run(25);
        assertThat(cluster.confirmedAfter(request)).isNull();
        cluster.simulation.healPartition();
        cluster.run(15);
        assertThat(cluster.confirmedAfter(request)).isNotNull();
        assertThat(TestCluster.records(host(2))).hasSize(61);
    }

    @Test
    void aGapDoesNotCountAsTheRecord() {
        long request = sendRecordThatOnlyItsOriginKeeps();
        long number = TestCluster.lastOwnNumber(host(0));
        trimAtSecondMemberAndStartThird();
        cluster.run(120);
        assertThat(cluster.effects(Effect.Skip.class)).isNotEmpty();
        cluster.simulation.healPartition();
        cluster.run(30);
        assertThat(cluster.confirmedAfter(request)).isNull();
        for (int host = 0; host < 3; host++) {
            assertThat(status(host, host(0).origin(), number).missing()).containsExactly(host(2).name());
        }
        long next = cluster.broadcastEach(host(0), 1, Quorum.ALL);
        cluster.run(1);
        assertThat(cluster.confirmedAfter(next)).isNotNull();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void allIncludesAJoiningMemberUntilItIsAbsentOrTooSmall(boolean isTooSmall) {
        create(SimulationOptions.of(3, 1).joining());
        host(0).start();
        host(1).start();
        cluster.run(10);
        cluster.broadcastEach(host(0), 2_000, Quorum.ONE);
        cluster.simulation.limitBandwidth(host(0), host(2), 2_000);
        cluster.simulation.limitBandwidth(host(1), host(2), 2_000);
        host(2).start();
        cluster.run(3);
        assertThat(host(0).status().members().get(2).member().isActive()).isFalse();
        long majority = cluster.broadcastEach(host(0), 1, Quorum.MAJORITY);
        long all = cluster.broadcastEach(host(0), 1, Quorum.ALL);
        cluster.run(3);
        assertThat(cluster.confirmedAfter(majority)).isNotNull();
        assertThat(cluster.confirmedAfter(all)).isNull();
        assertThat(status(0, host(0).origin(), TestCluster.lastOwnNumber(host(0)))
                        .missing())
                .containsExactly(host(2).name());

        if (isTooSmall) {
            host(2).handle(new Event.DetailChanged(Details.TOO_SMALL, "true"));
            cluster.run(1);
        } else {
            host(2).kill();
            cluster.run(30);
        }
        assertThat(cluster.confirmedAfter(all)).isNotNull();
    }

    @Test
    void aMemberConfirmsARecordOnlyAfterItsMapHasTheEarlierChanges() {
        create(SimulationOptions.of(3, 1).withSettings(settings -> settings.withRetention(SMALL)));
        cluster.simulation.useSecurity();
        cluster.simulation.start();
        cluster.run(10);
        host(2).kill();
        for (int k = 0; k < 100; k++) {
            set(0, "key" + k, Lifetime.PERMANENT);
        }
        host(2).start();
        List<Boolean> wasReadable = new ArrayList<>();
        cluster.simulation.observe(new SimulationObserver() {
            @Override
            public void eventHandled(SimulatedHost host, Event event, List<Effect> effects) {
                if (effects.stream().anyMatch(effect -> effect instanceof Effect.Confirm && host == host(0))) {
                    wasReadable.add(
                            host(2).replica().map().stream("key").toList().size() == 100);
                }
            }
        });
        for (int k = 0; k < 10; k++) {
            cluster.broadcastEach(host(0), 1, Quorum.ALL);
        }
        cluster.run(4);
        assertThat(wasReadable).isNotEmpty().containsOnly(true);
    }

    // --- lifetimes

    private List<String> recordVisibleValues(int host) {
        List<String> visible = new ArrayList<>();
        cluster.simulation.observe(new SimulationObserver() {
            @Override
            public void eventHandled(SimulatedHost any, Event event, List<Effect> effects) {
                if (host(host).isUp() && host(host).replica().isReady()) {
                    host(host).replica().map().stream("").toList().forEach(entry -> visible.add(entry.key()));
                }
            }

            @Override
            public void keysChanged(SimulatedHost any, List<StateEvent> events) {
                eventHandled(any, null, List.of());
            }
        });
        return visible;
    }

    @Test
    void expiredAndHiddenValuesDoNotReappearAfterARestart() {
        start(SimulationOptions.of(3, 1));
        set(0, "hidden", Lifetime.WHILE_UP);
        set(1, "expired", Lifetime.until(host(1).replica().clusterMillis() + 5_000));
        host(0).kill();
        cluster.run(60);
        restart(2);
        List<String> visible = recordVisibleValues(2);
        cluster.run(60);
        assertThat(visible).isEmpty();
        host(0).start();
        cluster.run(15);
        assertThat(get(2, "hidden")).isNotNull();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void valuesReturnWhenTheirMemberRejoins(boolean isStopped) {
        start(SimulationOptions.of(3, 1));
        set(2, "returns", Lifetime.WHILE_UP);
        set(2, "replaced", Lifetime.WHILE_UP);
        if (isStopped) {
            host(2).kill();
        } else {
            cluster.isolate(2);
        }
        set(0, "replaced", Lifetime.PERMANENT);
        host(0).evict(host(2), false);
        cluster.run(200);
        assertThat(get(0, "returns")).isNull();
        cluster.simulation.healPartition();
        host(2).start();
        host(2).addSeed(host(0));
        cluster.run(30);
        for (int host = 0; host < 3; host++) {
            assertThat(get(host, "returns").version().id().origin()).isEqualTo(host(2).origin());
            assertThat(get(host, "replaced").version().id().origin()).isEqualTo(host(0).origin());
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 5, 8, 13})
    void valuesReturnIfTheirMemberCrashesWhileItRejoins(int millis) {
        start(SimulationOptions.of(3, 1));
        set(2, "returns", Lifetime.WHILE_UP);
        Origin former = host(2).origin();
        host(2).kill();
        host(0).evict(host(2), false);
        cluster.run(10);
        host(2).start();
        while (host(2).origin() == null || host(2).origin().equals(former)) {
            cluster.simulation.run(Duration.ofMillis(1));
        }
        cluster.simulation.run(Duration.ofMillis(millis - 1));
        restart(2);
        cluster.run(30);
        assertThat(get(0, "returns").version().id().origin()).isEqualTo(host(2).origin());
    }

    @Test
    void valuesDoNotReturnAfterTheirMemberHasLeft() {
        start(SimulationOptions.of(3, 1));
        set(2, "gone", Lifetime.WHILE_UP);
        cluster.checker.allowStops("left"::equals);
        host(2).leave(Duration.ofSeconds(5));
        cluster.run(10);
        host(2).start();
        cluster.run(30);
        assertThat(TestCluster.members(host(0))).hasSize(3);
        assertThat(get(0, "gone")).isNull();
        assertThat(get(2, "gone")).isNull();
    }

    @ParameterizedTest
    @ValueSource(ints = {-60, 60, 31_000_000})
    void aWrongClockChangesNoLifetime(int offsetSeconds) {
        start(SimulationOptions.of(3, 1));
        host(2).setClockOffset(Duration.ofSeconds(offsetSeconds));
        for (int writer : List.of(2, 0)) {
            set(writer, "key", Lifetime.until(host(writer).replica().clusterMillis() + 30_000));
            cluster.run(27);
            assertThat(List.of(0, 1, 2)).allMatch(host -> get(host, "key") != null);
            cluster.run(4);
            assertThat(List.of(0, 1, 2)).allMatch(host -> get(host, "key") == null);
        }
        assertThat(host(0).replica().contact().clockOffsets().get(host(2).name()))
                .isBetween(offsetSeconds * 1_000L - 100, offsetSeconds * 1_000L + 100);
    }

    @Test
    void aLifetimeIsRefusedWhileMembersDisagreeAboutTheTime() {
        start(SimulationOptions.of(2, 1));
        host(1).kill();
        host(1).setClockOffset(Duration.ofSeconds(60));
        host(1).start();
        cluster.run(10);
        assertThat(host(0).replica().findProblemOfLifetime(30_000)).contains(host(1).name(), "synchronise the clocks");
        assertThat(host(0).replica().findProblemOfLifetime(3_600_000)).isEmpty();
        host(1).setClockOffset(Duration.ZERO);
        cluster.run(10);
        assertThat(host(0).replica().findProblemOfLifetime(30_000)).isEmpty();
    }

    @Test
    void aFastClockEndsNoValuesWhenItIsTheOnlyOtherOne() {
        start(SimulationOptions.of(3, 1));
        set(0, "key", Lifetime.until(host(0).replica().clusterMillis() + 600_000));
        host(1).kill();
        host(2).setClockOffset(Duration.ofHours(1));
        cluster.run(120);
        restart(0);
        cluster.run(10);
        assertThat(List.of(0, 2)).allMatch(host -> get(host, "key") != null);
        assertThat(host(0).replica().findProblemOfLifetime(30_000)).isEmpty();
    }

    @Test
    void aClockThatIsRepairedWithoutContactEndsNoValues() {
        start(SimulationOptions.of(3, 1));
        host(2).setClockOffset(Duration.ofHours(-1));
        cluster.run(10);
        set(0, "key", Lifetime.until(host(0).replica().clusterMillis() + 600_000));
        host(0).kill();
        host(1).kill();
        cluster.run(30);
        host(2).setClockOffset(Duration.ZERO);
        cluster.run(10);
        assertThat(get(2, "key")).isNotNull();
    }

    @ParameterizedTest
    @ValueSource(ints = {-60, 60})
    void aSecondMemberAgreesAboutTheTimeFromItsStart(int offsetSeconds) {
        create(SimulationOptions.of(2, 1).joining());
        host(1).setClockOffset(Duration.ofSeconds(offsetSeconds));
        host(0).start();
        cluster.run(10);
        host(1).start();
        cluster.run(20);
        assertThat(host(1).replica().clusterMillis())
                .isCloseTo(host(0).replica().clusterMillis(), within(500L));
    }

    // --- members that stop

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aMinorityRemovesOnlyMembersThatHaveAnnouncedTheirStop(boolean isSecure) {
        create(SimulationOptions.of(4, 1).withSettings(each -> each.withForgetAfter(false, Duration.ofMinutes(1))));
        if (isSecure) {
            cluster.simulation.useSecurity();
        }
        cluster.simulation.start();
        cluster.run(20);
        host(2).stop();
        host(3).stop();
        cluster.run(120);
        assertThat(TestCluster.members(host(0))).hasSize(2);
        assertThat(TestCluster.members(host(1))).hasSize(2);

        host(1).stop();
        cluster.run(1);
        host(1).start();
        cluster.run(10);
        host(1).kill();
        cluster.run(300);
        assertThat(TestCluster.members(host(0))).hasSize(2);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aMemberAnnouncesItsStopWhileASeedHasNeverAnswered(boolean isSecure) {
        create(SimulationOptions.of(4, 1)
                .joining()
                .withSettings(each -> each.withForgetAfter(false, Duration.ofMinutes(1))));
        if (isSecure) {
            cluster.simulation.useSecurity();
        }
        host(2).addSeed(host(1));
        host(3).addSeed(host(1));
        List.of(1, 2, 3).forEach(host -> host(host).start());
        cluster.run(20);
        host(2).stop();
        host(3).stop();
        cluster.run(1);
        assertThat(TestCluster.members(host(1))).hasSize(3);
        assertThat(host(1).status().clusterVersion()).isEqualTo(ClusterVersion.V0_7);
        restart(1);
        host(0).start();
        cluster.run(150);
        assertThat(TestCluster.members(host(0))).hasSize(2);
        assertThat(TestCluster.members(host(1))).hasSize(2);
    }

    @Test
    void aMajorityRemovesATransientMemberWithinMinutes() {
        start(SimulationOptions.of(3, 1));
        host(2).handle(new Event.DetailChanged(Details.TRANSIENT, "true"));
        host(1).handle(new Event.DetailChanged(Details.TRANSIENT, "true"));
        cluster.run(10);
        host(2).powerOff();
        cluster.run(150);
        assertThat(TestCluster.members(host(0))).hasSize(3);
        cluster.run(90);
        assertThat(TestCluster.members(host(0))).hasSize(2);
        host(1).powerOff();
        cluster.run(600);
        assertThat(TestCluster.members(host(0))).hasSize(2);
    }
}
