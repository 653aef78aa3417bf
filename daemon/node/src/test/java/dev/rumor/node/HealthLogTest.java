package dev.rumor.node;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import dev.rumor.host.NodeState;
import dev.rumor.protocol.Settings;
import dev.rumor.protocol.Status;
import dev.rumor.protocol.Status.Reachability;
import dev.rumor.protocol.cluster.Member;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.version.ClusterVersion;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class HealthLogTest {

    private final Logger logger = new LoggerContext().getLogger("rumor.n0");
    private final ListAppender<ILoggingEvent> log = new ListAppender<>();
    private final HealthLog health = new HealthLog(logger, () -> Instant.EPOCH);

    @BeforeEach
    void listen() {
        log.start();
        logger.addAppender(log);
    }

    @Test
    void theLogNamesAtMostTenOfManyUnreachableMembers() {
        health.check(members(500, Reachability.ABSENT));
        health.check(members(500, Reachability.ABSENT));
        assertThat(lines()).hasSize(12).last().isEqualTo("490 more members are unreachable");
        assertThat(lines().getFirst())
                .contains("500 of 500 active members are absent", "refuses writes", "--absent-for");
        log.list.clear();
        health.check(members(500, Reachability.CONNECTED));
        assertThat(lines()).hasSize(12).last().isEqualTo("490 more members are reachable again");
        assertThat(lines().getFirst()).isEqualTo("a majority of the members is present again");
    }

    @Test
    void aMemberThatLeftIsNotReportedAsReachable() {
        health.check(members(1, Reachability.ABSENT));
        health.check(members(0, Reachability.ABSENT));
        assertThat(lines()).filteredOn(line -> line.startsWith("n1 ")).hasSize(1);
    }

    private List<String> lines() {
        return log.list.stream().map(ILoggingEvent::getFormattedMessage).toList();
    }

    private static NodeState members(int count, Reachability reachability) {
        List<Status.MemberStatus> members = IntStream.rangeClosed(1, count)
                .mapToObj(k -> new Member(new Origin("n" + k, 1), 1, true, 0, false, List.of(), "test"))
                .map(member -> new Status.MemberStatus(member, reachability))
                .toList();
        return new NodeState(
                Settings.of("n0", "default", List.of(), false, "test"),
                new Status(new Origin("n0", 1), true, members, List.of(), 0, 0, ClusterVersion.LOWEST, List.of()),
                0,
                List.of(),
                Optional.empty(),
                Optional.empty(),
                List.of());
    }
}
