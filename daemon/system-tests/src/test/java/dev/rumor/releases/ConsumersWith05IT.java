package dev.rumor.releases;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.rumor.acceptance.Program;
import dev.rumor.client.Address;
import dev.rumor.client.ConsumerOptions;
import dev.rumor.client.ConsumerStatus;
import dev.rumor.client.ErrorCode;
import dev.rumor.client.ReadEvent;
import dev.rumor.client.ReadOptions;
import dev.rumor.client.RecordConsumer;
import dev.rumor.client.RumorClient;
import dev.rumor.client.RumorException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Release 0.5 knows no consumers, but stores and forwards their entries.
@Tag("upgrades")
class ConsumersWith05IT {

    private static final ConsumerOptions PURGE = ConsumerOptions.of("purge", "cache.*");
    private static final Duration MINUTE = Duration.ofMinutes(1);

    @TempDir
    private Path directory;

    private static RumorClient connect(Host host) {
        return RumorClient.connect(Address.parse(host.awaitReady().address()), MINUTE);
    }

    private static void send(Host host, String text) {
        try (RumorClient client = connect(host)) {
            client.broadcast("cache.pages", text.getBytes(UTF_8));
        }
    }

    private static void assertHandles(Host host, String text) {
        try (RumorClient client = connect(host);
                RecordConsumer purge = client.consume(PURGE)) {
            ReadEvent event = purge.next();
            assertThat(((ReadEvent.Received) event).record().text()).hasValue(text);
            purge.acknowledge(event);
        }
    }

    private static void assertNeedsUpgrade(Host host, Consumer<RumorClient> request, String words) {
        try (RumorClient client = connect(host)) {
            assertThatThrownBy(() -> request.accept(client))
                    .hasMessageContaining(words)
                    .isInstanceOfSatisfying(
                            RumorException.class,
                            refusal -> assertThat(refusal.code()).isEqualTo(ErrorCode.NEEDS_UPGRADE));
        }
    }

    private Program apply(Release release, String name, Host host) throws IOException {
        Files.writeString(directory.resolve(name + ".toml"), "sources = ['web/']\ndirectory = '" + name + "'\n");
        return release.start(directory, Map.of(), List.of("apply", name + ".toml", "--node", host.address()));
    }

    @Test
    void jobsRunInAMixedClusterAndThoseOfRelease05AreUnknown() throws IOException {
        Release release = Release.of("0.5");
        try (Host old = new Host(directory, "old", "--data-dir", "old")
                        .start(release)
                        .awaitReady();
                Host web = new Host(directory, "web", "--data-dir", "web", "--seeds", old.address())
                        .start(Release.CURRENT);
                RumorClient client = connect(web);
                Program _ = apply(Release.CURRENT, "at-old", old);
                Program _ = apply(release, "older", web);
                Program _ = apply(Release.CURRENT, "newer", web)) {
            await().atMost(MINUTE)
                    .ignoreException(RumorException.class)
                    .until(() -> client.jobs("*").size() == 3);
            client.set("web/a", "1".getBytes(UTF_8));

            assertThat(client.awaitJobs(List.of("web/a"), MINUTE))
                    .extracting(each ->
                            each.host() + " " + each.name() + " " + each.state().label())
                    .containsExactly("old  unknown", "web job:newer handled", "web job:older unknown");
            for (String name : List.of("at-old", "older", "newer")) {
                await().atMost(MINUTE)
                        .untilAsserted(
                                () -> assertThat(directory.resolve(name + "/a")).hasContent("1"));
            }
            assertNeedsUpgrade(old, each -> each.jobs("*"), "without consumers");

            web.daemon().stop();
            try (RumorClient downgraded = connect(web.start(release))) {
                downgraded.set("web/a", "2".getBytes(UTF_8));
            }
            await().atMost(MINUTE)
                    .untilAsserted(
                            () -> assertThat(directory.resolve("newer/a")).hasContent("2"));
        }
    }

    @Test
    void aConsumerWorksInAMixedClusterAndOutlastsADowngrade() {
        Release release = Release.of("0.5");
        try (Host old = new Host(directory, "old", "--data-dir", "old")
                        .start(release)
                        .awaitReady();
                Host web = new Host(directory, "web", "--data-dir", "web", "--seeds", old.address())
                        .start(Release.CURRENT)) {
            try (RumorClient client = connect(web)) {
                await().atMost(MINUTE).until(() -> client.health().orElseThrow().synchronised());
                client.consume(PURGE).close();
            }

            Consumer<RumorClient> broadcast = client -> client.broadcastHandled("cache.pages", new byte[0], MINUTE);
            assertNeedsUpgrade(web, broadcast, "upgrade old");
            assertNeedsUpgrade(web, client -> client.consumers("*"), "upgrade old");
            assertNeedsUpgrade(old, broadcast, "without consumers");
            assertNeedsUpgrade(old, client -> client.consume(PURGE), "without consumers");
            assertNeedsUpgrade(old, client -> client.read(ReadOptions.start(), PURGE.topics()), "without patterns");
            send(old, "from 0.5");
            assertHandles(web, "from 0.5");

            web.daemon().stop();
            send(web.start(release), "during the downgrade");
            web.daemon().stop();
            assertHandles(web.start(Release.CURRENT), "during the downgrade");

            old.daemon().stop();
            try (RumorClient client = connect(old.start(Release.CURRENT))) {
                await().atMost(MINUTE)
                        .ignoreException(RumorException.class)
                        .untilAsserted(() -> assertThat(client.consumers("*"))
                                .extracting(ConsumerStatus::state)
                                .containsExactly(ConsumerStatus.State.STOPPED));
            }
        }
    }
}
