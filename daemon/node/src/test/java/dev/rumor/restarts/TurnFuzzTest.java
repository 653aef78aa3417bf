package dev.rumor.restarts;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import dev.rumor.client.consumers.Pacing;
import dev.rumor.fuzz.FuzzTarget;
import dev.rumor.proto.entries.v1.RestartsValue;
import dev.rumor.wire.questions.RestartCodec;
import dev.rumor.wire.questions.Turn;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.params.provider.MethodSource;

/// The entry of a member about its turns, which is also its answer. See [FuzzTarget].
class TurnFuzzTest {

    private static final Pacing PACING = new Pacing("web", "1", ofSeconds(1), ofSeconds(2), ofSeconds(3), false);
    private static final Turn WANTED =
            new Turn(1, "web", "web", "web", "change", List.of("web-1"), Turn.Phase.WAITING, 1_000, ofSeconds(1));

    private static final FuzzTarget TURNS = new FuzzTarget(500)
            .protobuf(
                    "turns",
                    RestartsValue.getDefaultInstance(),
                    TurnFuzzTest::decide,
                    RestartCodec.encode(new RestartCodec.Value(
                            List.of(WANTED.with(Turn.Phase.RESTARTING), WANTED), List.of("web-1"))));

    static Stream<byte[]> turns() {
        return TURNS.samples();
    }

    @MethodSource("turns")
    @FuzzTest
    void anyTurnIsRespectedOrRefused(byte[] input) {
        TURNS.run(input);
    }

    private static boolean decide(byte[] content) {
        RestartCodec.Value value = RestartCodec.decodeValue(content).orElse(null);
        if (value == null) {
            return false;
        }
        assertThat(RestartCodec.decodeValue(RestartCodec.encode(value))).contains(value);
        List<TurnRule.Host> hosts = List.of(
                new TurnRule.Host("a", false, Set.of("web-1"), List.of(WANTED)),
                new TurnRule.Host("b", false, Set.copyOf(value.healthy()), value.turns()));
        TurnRule.restarting(hosts, PACING.drain());
        boolean isRestarting = value.turns().stream()
                .anyMatch(each -> each.isActive() && !each.instances().isEmpty());
        assertThat(TurnRule.decide("a", WANTED, PACING, hosts).isAllowed() && isRestarting)
                .as("two turns with a limit of one")
                .isFalse();
        return true;
    }
}
