package dev.rumor.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A client whose daemon is missing, and one without a cluster.
class WithoutDaemonTest {

    private static final Map<String, String> NONE = Map.of("RUMOR_URL", "none");
    private static final Map<String, Object> DEFAULTS = Map.of("on", true, "limit", 10, "rate", 0.5, "text", "a");

    @Test
    void aClientStartsWithoutADaemonAndFindsItLater(@TempDir Path empty) {
        int port = ReservedPorts.port();
        var variables = Map.of("RUMOR_NODE", "127.0.0.1:" + port, "RUMOR_DATA_DIR", empty.toString());
        try (RumorClient client = RumorClient.create(variables)) {
            assertThatThrownBy(client::status).hasMessageStartingWith("cannot reach");
            assertThat(client.broadcastAsync("", List.of(new byte[0]))).isCompletedExceptionally();
            for (int start = 0; start < 2; start++) {
                try (FakeDaemon daemon = FakeDaemon.start(port)) {
                    client.broadcast("", new byte[0]);
                    assertThat(daemon.payloads()).hasSize(1);
                }
                assertThatThrownBy(client::status).isInstanceOf(RumorException.class);
            }
            try (Flags flags = client.flags("flags/", "shop", DEFAULTS)) {
                assertThat(flags.getInt("limit")).isEqualTo(10);
                assertThat(flags.isConnected()).isFalse();
                assertThatThrownBy(() -> flags.override(Map.of())).hasMessageContaining("RUMOR_URL=none");
            }
        }
    }

    @Test
    void anInvalidVariableFailsAtOnce() {
        assertThatThrownBy(() -> RumorClient.create(Map.of("RUMOR_NODE", "a:b")))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageStartingWith("RUMOR_NODE: ");
    }

    @Test
    void withoutAClusterEachRequestNamesTheSetting() {
        try (RumorClient client = RumorClient.connect(NONE)) {
            for (ThrowingCallable request : List.<ThrowingCallable>of(
                    client::status,
                    () -> client.list(""),
                    () -> client.watchValues("flags/", "shop"),
                    () -> client.subscribe(ReadOptions.now()),
                    () -> client.broadcastHandled("", new byte[0], Duration.ofMinutes(1)))) {
                assertThatThrownBy(request).isInstanceOf(RumorException.class).hasMessageContaining("RUMOR_URL");
            }
        }
    }

    @Test
    void withoutAClusterACacheIsLocal() {
        try (RumorClient client = RumorClient.create(NONE)) {
            Cache<String> rows = client.cache("rows");
            assertThat(rows.isConnected()).isTrue();
            rows.get("a", key -> "old");
            assertThat(rows.get("a", key -> "new")).isEqualTo("old");
            rows.purge("a");
            assertThat(rows.get("a", key -> "new")).isEqualTo("new");
        }
    }

    @Test
    void overridesCanEndInAnyOrder() {
        try (RumorClient client = RumorClient.create(NONE)) {
            Flags flags = client.flags("flags/", "shop", DEFAULTS);
            Flags.Restorer first = flags.override(Map.of("limit", 1, "on", false));
            Flags.Restorer second = flags.override(Map.of("limit", 2, "rate", 3));
            assertThat(flags.getBoolean("on")).isFalse();
            first.close();
            assertThat(flags.getBoolean("on")).isTrue();
            assertThat(flags.getLong("limit")).isEqualTo(2);
            assertThat(flags.getDouble("rate")).isEqualTo(3);
            second.close();
            assertThat(flags.getInt("limit")).isEqualTo(10);
        }
    }

    @Test
    void aWrongNameOrTypeOfAFlagIsAnError() {
        try (RumorClient client = RumorClient.create(NONE)) {
            Flags flags = client.flags("flags/", "shop", DEFAULTS);
            assertThatThrownBy(() -> flags.getInt("limt"))
                    .hasMessage("the flag 'limt' is not declared; use one of limit, on, rate, text");
            assertThatThrownBy(() -> flags.getInt("rate")).hasMessageEndingWith("type of its default, Double");
            assertThatThrownBy(() -> flags.override(Map.of("on", "off"))).hasMessageEndingWith("Boolean");
            assertThatThrownBy(() -> client.flags("flags/", "shop", Map.of("rate", 1f)))
                    .hasMessageEndingWith("not java.lang.Float");
            assertThatThrownBy(() -> client.flags("flags/", "shop", Map.of())).hasMessageContaining("1 to 256");
            assertThatThrownBy(() -> client.flags("flags", "shop", Map.of("on", true)))
                    .hasMessageContaining("'flagson'");
            assertThatThrownBy(() -> client.flags("flags/", "shop", Map.of("flags/on", true)))
                    .hasMessageContaining("'flags/flags/on'");
        }
    }
}
