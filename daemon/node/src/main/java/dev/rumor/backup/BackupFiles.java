package dev.rumor.backup;

import dev.rumor.client.BackupSummary;
import dev.rumor.client.cli.BackupContent;
import dev.rumor.state.entry.KeyEntry;
import dev.rumor.state.entry.Lifetime;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/// Gives `rumor restore` the content of a backup file.
///
/// @param nodeNames see [BackupContent#nodeName]
public record BackupFiles(UnaryOperator<String> nodeNames) implements BackupContent {

    @Override
    public String nodeName(String chosen) {
        return nodeNames.apply(chosen);
    }

    @Override
    public BackupSummary read(Path file, Consumer<Value> values, Steps steps) {
        return new BackupFile(file, steps).read(new BackupFile.Visitor() {
            @Override
            public void entry(KeyEntry entry) {
                if (entry.isForClients()) {
                    values.accept(toValue(entry));
                }
            }
        });
    }

    private static Value toValue(KeyEntry entry) {
        Lifetime lifetime = entry.lifetime();
        Optional<Instant> expires = Optional.of(lifetime.expiresMillis())
                .filter(millis -> millis != Lifetime.NEVER)
                .map(Instant::ofEpochMilli);
        return new Value(entry.key(), entry.value(), entry.attributes().flags(), expires, lifetime.isWhileUp());
    }

    @Override
    public Restored restore(Path file, Path directory, String name, boolean isDryRun, Steps steps) {
        return new RestoredDirectory(directory).restore(new BackupFile(file, steps), name, isDryRun);
    }
}
