package dev.rumor.client.jobs;

import dev.rumor.client.KeyValue;
import dev.rumor.client.cli.state.KeyWrites;
import dev.rumor.client.wire.Sha256;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The files and data that a job had before its staged values. Commands can accept a value that later stops the
/// program, so these files return without their consent if the node withdraws the value.
///
/// @param staged the id and the hash of each staged value or deletion, by key
@NullMarked
record BeforeRollout(Map<String, List<String>> staged, Map<String, byte[]> files, Optional<JobData> data) {

    static Map<String, List<String>> stagedIn(KeyWrites writes) {
        Map<String, List<String>> staged = new TreeMap<>();
        writes.staged()
                .forEach((key, value) -> staged.put(key, List.of(value.id().toString(), hash(value))));
        return staged;
    }

    private static String hash(@Nullable KeyValue value) {
        return value == null || value.isDeleted() ? "" : Sha256.hex(value.value());
    }

    /// Whether a value is gone without having become stable.
    boolean isWithdrawn(KeyWrites writes) {
        return staged.entrySet().stream()
                .anyMatch(each -> writes.isReadable(each.getKey())
                        && !each.getValue().get(1).equals(hash(writes.values().get(each.getKey())))
                        && !each.getValue()
                                .get(0)
                                .equals(String.valueOf(writes.completed().get(each.getKey()))));
    }

    boolean isStaged(KeyWrites writes) {
        return stagedIn(writes).entrySet().stream().anyMatch(staged.entrySet()::contains);
    }

    static Optional<BeforeRollout> load(Path file, Layers layers) {
        return StateFormat.Decoder.open(file).map(in -> {
            boolean isValid = layers.accepts(in.text());
            return new BeforeRollout(
                    in.map(() -> in.list(in::text)),
                    in.map(in::bytes),
                    in.list(() -> new JobData(in.keys(), in.instances())).stream()
                            .filter(any -> isValid)
                            .findFirst());
        });
    }

    void save(Path file, String fingerprint) throws IOException {
        StateFormat.Encoder out = new StateFormat.Encoder();
        out.text(fingerprint)
                .map(staged, each -> out.list(each, out::text))
                .map(files, out::bytes)
                .list(data.stream().toList(), each -> out.keys(each.keys()).instances(each.instances()))
                .save(file);
    }
}
