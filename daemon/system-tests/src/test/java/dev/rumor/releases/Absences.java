package dev.rumor.releases;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import tools.jackson.databind.JsonNode;

/// Finds false absences in the changes that each daemon records about each member, so it also finds the shortest
/// ones.
@NullMarked
final class Absences {

    /// A daemon that stops cleanly is absent after 15 seconds. One second is left for rounding.
    private static final Duration GRACE = Duration.ofSeconds(14);

    private record SlowRestart(Host host, Instant stop, Instant back) {
        boolean explains(Host member, Instant absence) {
            return member == host && absence.isAfter(stop.plus(GRACE)) && absence.isBefore(back);
        }
    }

    private final SecuredCluster cluster;
    private final List<Host> hosts;
    private final Instant begin = Instant.now();
    private final List<SlowRestart> restarts = new ArrayList<>();

    Absences(SecuredCluster cluster, List<Host> hosts) {
        this.cluster = cluster;
        this.hosts = hosts;
    }

    /// Call this when all members are connected to the host again.
    void restarted(Host host, Instant stop) {
        if (Instant.now().isAfter(stop.plus(GRACE))) {
            // A handshake ends an absence only for one failure timeout, unless heartbeats follow.
            for (Host observer : hosts) {
                await("the heartbeats of " + host + " at " + observer)
                        .until(() -> !verdict(observer, host)
                                .get("reachability")
                                .asString()
                                .equals("absent"));
            }
            restarts.add(new SlowRestart(host, stop, Instant.now()));
        }
        assertThat(hosts)
                .as("the members that have recorded the restart of %s", host)
                .anyMatch(observer -> changes(observer, host).stream()
                        .anyMatch(each -> time(each).isAfter(stop)));
    }

    /// Call this before each stop, because a daemon keeps only its last changes, and only in memory.
    void assertNoneIsFalse() {
        for (Host observer : hosts) {
            for (Host member : hosts) {
                List<JsonNode> changes = changes(observer, member);
                assertThat(changes)
                        .filteredOn(each -> each.get("kind").asString().equals("absent"))
                        .map(Absences::time)
                        .filteredOn(begin::isBefore)
                        .as("absences of %s at %s, with the changes %s and %s", member, observer, changes, restarts)
                        .allMatch(time -> restarts.stream().anyMatch(each -> each.explains(member, time)));
            }
        }
    }

    private List<JsonNode> changes(Host observer, Host member) {
        return verdict(observer, member).get("changes").valueStream().toList();
    }

    /// Waits for the result of a suspicion.
    private JsonNode verdict(Host observer, Host member) {
        return await("the verdict of " + observer + " about " + member)
                .ignoreExceptionsInstanceOf(AssertionError.class) // a busy daemon answers 503
                .until(
                        () -> cluster.getJson(observer, "/v1/members/" + member.name()),
                        diagnosis -> !diagnosis.get("suspected").asBoolean());
    }

    private static Instant time(JsonNode change) {
        return Instant.parse(change.get("time").asString());
    }
}
