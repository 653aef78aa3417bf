package dev.rumor.client.jobs;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The last working data of a job, with which it follows the instances after a restart even if the current keys fail.
/// The instances have a file of their own, because they change often and the keys can be large.
@NullMarked
final class SavedData {
    private final Path keysFile;
    private final Path instancesFile;
    private final String fingerprint;
    private @Nullable JobData saved;
    private String cursor = "";

    SavedData(Path directory, Layers layers) {
        this.keysFile = directory.resolve("keys");
        this.instancesFile = directory.resolve("instances");
        this.fingerprint = layers.fingerprint();
        StateFormat.Decoder.open(keysFile)
                .filter(in -> layers.accepts(in.text()))
                .ifPresent(in -> {
                    cursor = in.text();
                    saved = new JobData(
                            in.keys(),
                            StateFormat.Decoder.open(instancesFile)
                                    .map(StateFormat.Decoder::instances)
                                    .orElseGet(TreeMap::new));
                });
    }

    @Nullable
    JobData data() {
        return saved;
    }

    /// Distinguishes deleted keys from a node that has lost its data.
    String cursor() {
        return cursor;
    }

    void save(@Nullable JobData data, String newCursor) throws IOException {
        if (data == null) {
            if (saved != null) {
                Files.deleteIfExists(keysFile);
            }
        } else {
            if (saved == null || !saved.instances().equals(data.instances())) {
                new StateFormat.Encoder().instances(data.instances()).save(instancesFile);
            }
            if (saved == null || !saved.keys().equals(data.keys())) {
                new StateFormat.Encoder()
                        .text(fingerprint)
                        .text(newCursor)
                        .keys(data.keys())
                        .save(keysFile);
            }
        }
        saved = data;
    }
}
