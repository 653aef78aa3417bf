package dev.rumor.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/// Checks the log of a node while another member is unreachable.
@Tag("node")
class HealthLogIT {

    private static final Logger LOGGER = (Logger) LoggerFactory.getLogger("rumor.n1");

    private final TestNodes nodes = new TestNodes();
    private final ListAppender<ILoggingEvent> log = new ListAppender<>();

    @BeforeEach
    void listen() {
        log.list = new CopyOnWriteArrayList<>();
        log.start();
        LOGGER.setLevel(Level.INFO);
        LOGGER.addAppender(log);
    }

    @AfterEach
    void closeAll() {
        nodes.close();
        LOGGER.detachAppender(log);
        LOGGER.setLevel(null);
    }

    @Test
    void theLogReportsAnUnreachableMemberAndANearlyFullRecordLog() throws IOException {
        Rumor first = nodes.start("n1", Map.of("retain-bytes", "10KiB", "retain-hard", "100KiB"));
        Rumor second = nodes.start("n2", first);
        await().until(() -> first.members().stream()
                        .filter(each -> each.state().equals("active"))
                        .count()
                == 2);
        second.host().tcp().close().join();
        for (int k = 0; k < 22; k++) {
            first.broadcast("", new byte[3_000]).join();
        }
        awaitLine("WARN n2 is unreachable; .*'rumor evict n2'");
        awaitLine("WARN 1 of 2 active members are absent, .*");
        awaitLine("WARN the record log is [56][0-9] % full: n2 lacks records, .*'rumor evict n2'\\.");

        nodes.start("n2", first);
        awaitLine("INFO n2 is reachable again; it was unreachable since [0-9-]+T[0-9:]+Z");
        awaitLine("INFO the record log is only [0-9]+ % full again");
        assertThat(lines()).filteredOn(line -> line.startsWith("WARN")).hasSize(3);
    }

    private void awaitLine(String pattern) {
        await().untilAsserted(() -> assertThat(lines()).anyMatch(line -> line.matches(pattern)));
    }

    private List<String> lines() {
        return log.list.stream()
                .map(each -> each.getLevel() + " " + each.getFormattedMessage())
                .toList();
    }
}
