package dev.rumor.backup;

import dev.rumor.client.BackupSummary;
import dev.rumor.client.shared.BackupContent;
import dev.rumor.protocol.log.Origin;
import dev.rumor.state.entry.KeyEntry;
import dev.rumor.state.entry.Lifetime;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// Gives `rumor restore` the content of a backup file.
public record BackupFiles(Supplier<String> defaultName, InputStream standardInput) implements BackupContent {

    @Override
    public String nodeName(String chosen) {
        if (!chosen.isEmpty() && !Origin.isName(chosen)) {
            throw new IllegalArgumentException("must be 1 to 64 of A-Z a-z 0-9 . _ -, not '" + chosen + "'");
        }
        return chosen.isEmpty() ? defaultName.get() : chosen;
    }

    @Override
    public BackupSummary read(Path file, Consumer<Value> values, Steps steps) {
        return open(file, steps).read(new BackupFile.Visitor() {
            @Override
            public void entry(KeyEntry entry) {
                if (entry.isForClients()) {
                    values.accept(toValue(entry));
                }
            }
        });
    }

    private BackupFile open(Path file, Steps steps) {
        return file.equals(STREAM) ? new BackupFile(standardInput, steps) : new BackupFile(file, steps);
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
        return new RestoredDirectory(directory).restore(open(file, steps), name, isDryRun);
    }
}
