package dev.rumor.releases;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rumor.acceptance.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Release 0.5 knows no turns, but its proxies must still stop using an instance that drains.
@Tag("upgrades")
class RestartsWith05IT {
    private static final String JOB = """
        sources = ['shop/']
        directory = 'shop'
        reload = 'touch restarted'
        restarts = 'shop'
        drain = '1h'
        """;

    @TempDir
    private Path directory;

    private static ConditionFactory eventually() {
        return await().atMost(Duration.ofMinutes(2)).pollInterval(Duration.ofMillis(500));
    }

    private Host startOld() {
        return new Host(directory, "old", "--data-dir", "old").start(Release.of("0.5"));
    }

    private void run(Host host, String... words) {
        List<String> arguments = new ArrayList<>(List.of(words));
        arguments.add("--node=" + host.address());
        Release.CURRENT.run(directory, arguments.toArray(String[]::new));
    }

    private Program apply(Host host) throws IOException {
        Files.writeString(directory.resolve("shop.toml"), JOB);
        return Release.CURRENT.start(directory, Map.of(), List.of("apply", "shop.toml", "--node", host.address()));
    }

    /// The line of the instance on `web`, as the program of 0.5 prints it.
    private String instanceAt(Host old) {
        return Release.of("0.5").run(directory, "service", "list", "--node", old.address()).stream()
                .filter(line -> line.contains(" web "))
                .findFirst()
                .orElse("");
    }

    @Test
    void aMemberOf05SeesTheDrainingAsMaintenanceUntilTheJobDies() throws IOException {
        try (Host old = startOld();
                Host web = new Host(directory, "web", "--data-dir", "web", "--seeds", old.address())) {
            old.awaitReady();
            web.start(Release.CURRENT).awaitReady();
            run(old, "service", "add", "shop", "--port=80");
            run(web, "service", "add", "shop", "--port=81");
            run(web, "set", "shop/workers", "1");
            eventually().untilAsserted(() -> assertThat(instanceAt(old)).contains("passing"));

            try (Program _ = apply(web)) {
                eventually()
                        .untilAsserted(() -> assertThat(instanceAt(old))
                                .contains("critical", "maintenance", "the job 'shop' restarts it"));
            }

            eventually().untilAsserted(() -> assertThat(instanceAt(old)).contains("passing"));
            assertThat(directory.resolve("restarted")).doesNotExist();
        }
    }

    @Test
    void aJobWithTurnsDoesNotRestartItsProgramAtADaemonOf05() throws IOException {
        try (Host old = startOld()) {
            run(old.awaitReady(), "set", "shop/workers", "1");

            try (Program job = apply(old)) {
                eventually()
                        .untilAsserted(() -> assertThat(job.errorLines())
                                .anyMatch(line -> line.contains("without restarts in turns")));
            }

            assertThat(directory.resolve("restarted")).doesNotExist();
            assertThat(directory.resolve("shop/workers")).doesNotExist();
        }
    }
}
