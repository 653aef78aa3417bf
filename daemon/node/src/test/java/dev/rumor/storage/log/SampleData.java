package dev.rumor.storage.log;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.protocol.cluster.Entry;
import dev.rumor.protocol.cluster.Member;
import dev.rumor.storage.DataDirectory;
import dev.rumor.storage.migration.Format1Migration;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// Data directories that earlier releases have written. Each archive in `releases` has a README.
public final class SampleData {

    private SampleData() {}

    /// Unpacks an archive, such as `format-1`, and returns its directory.
    public static Path unpack(String name, Path parent) throws IOException, InterruptedException {
        Files.createDirectories(parent);
        Process tar = new ProcessBuilder("tar", "-xzof", "-", "-C", parent.toString())
                .redirectErrorStream(true)
                .start();
        try (InputStream archive = SampleData.class.getResourceAsStream("/releases/" + name + ".tar.gz");
                OutputStream input = tar.getOutputStream()) {
            archive.transferTo(input);
        }
        String output = new String(tar.getInputStream().readAllBytes());
        assertThat(tar.waitFor()).as(output).isZero();
        return parent.resolve(name);
    }

    /// Opens the store, which migrates it if necessary, and removes the addresses of all members. A node would connect
    /// to these fixed ports, on which a real daemon can listen.
    public static void removeAddresses(Path dataDir) throws IOException {
        DataDirectory directory = DataDirectory.open(dataDir, "unused");
        Format1Migration.runIfNeeded(
                StoreOptions.of(directory, directory, 256 << 20),
                Runtime.getRuntime().maxMemory());
        try (DiskStore store = TestStore.create(directory, 256 << 20, event -> {}, task -> {})) {
            for (Entry entry : store.open(System.currentTimeMillis()).entries()) {
                if (entry instanceof Member old) {
                    store.saveEntry(new Member(
                            old.origin(),
                            old.version(),
                            old.isActive(),
                            old.joinedMillis(),
                            old.isEphemeral(),
                            List.of(),
                            old.software(),
                            old.proof(),
                            old.details()));
                }
            }
        }
    }
}
