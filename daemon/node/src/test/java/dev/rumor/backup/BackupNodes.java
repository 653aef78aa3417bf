package dev.rumor.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.rumor.api.BackupPart;
import dev.rumor.api.BackupStream;
import dev.rumor.api.Principal;
import dev.rumor.api.Session;
import dev.rumor.client.HistoryPage;
import dev.rumor.client.HistoryQuery;
import dev.rumor.client.KeyValue;
import dev.rumor.client.security.Rights;
import dev.rumor.client.shared.BackupContent;
import dev.rumor.node.AssembledNode;
import dev.rumor.node.Rumor;
import dev.rumor.node.TestNodes;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;

/// The base of the tests that save and restore real nodes.
abstract class BackupNodes {

    static final BackupContent.Steps NO_PROGRESS = (entries, bytes) -> {};

    record Client(Rights rights, boolean isOnThisHost, String address) implements Principal {}

    final TestNodes nodes = new TestNodes();

    @TempDir
    Path directory;

    @AfterEach
    void stop() {
        nodes.close();
    }

    /// @param more the names and values of further settings
    Rumor start(String name, String dataDir, String... more) throws IOException {
        Map<String, String> settings = new HashMap<>(Map.of(
                "ephemeral", "false", "data-dir", directory.resolve(dataDir).toString()));
        for (int k = 0; k < more.length; k += 2) {
            settings.put(more[k], more[k + 1]);
        }
        return nodes.start(name, settings);
    }

    static Rights rights(String rules) {
        return new Rights("test", Rights.parseRules(List.of(rules.split(" "))));
    }

    static Session session(Rumor node, String rules) {
        return AssembledNode.of(node).api().open(new Client(rights(rules), true, "test"), Duration.ofMinutes(1));
    }

    Path backup(Rumor node) throws IOException {
        return backup(node, () -> {});
    }

    /// @param meanwhile runs after the first part
    Path backup(Rumor node, Runnable meanwhile) throws IOException {
        Path file = Files.createTempFile(directory, "keys", ".backup");
        try (BackupStream stream = session(node, "admin").backup();
                OutputStream out = Files.newOutputStream(file)) {
            BackupPart part = stream.next().join();
            out.write(part.data());
            meanwhile.run();
            while (part.end().isEmpty()) {
                part = stream.next().join();
                out.write(part.data());
            }
        }
        return file;
    }

    BackupContent.Restored restore(Path file, String name) {
        return new RestoredDirectory(directory.resolve("restored"))
                .restore(new BackupFile(file, NO_PROGRESS), name, false);
    }

    Rumor startRestored(Path file, String name, String... settings) throws IOException {
        restore(file, name);
        return start(name, "restored", settings);
    }

    static void set(Rumor node, String key, String... values) {
        Stream.of(values).forEach(each -> node.set(key, each.getBytes(UTF_8)).join());
    }

    static String get(Rumor node, String key) {
        return node.get(key).flatMap(KeyValue::text).orElse("-");
    }

    static HistoryPage history(Rumor node, String key) {
        return node.readHistory(HistoryQuery.ofKey(key)).join();
    }

    static List<String> values(Rumor node, String key) {
        return history(node, key).entries().stream()
                .map(each -> each.value().text().orElse("-"))
                .toList();
    }
}
