package dev.rumor.releases;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/// The cluster and the checks of the tests with daemons of the last release.
abstract class WithLastRelease {

    final Release old = Release.last();

    SecuredCluster cluster;

    @BeforeEach
    void createSecret(@TempDir Path directory) throws IOException {
        cluster = new SecuredCluster(directory, old);
    }

    @AfterEach
    void stop() throws IOException {
        cluster.close();
    }

    void assertOldDaemonRefusesDirectoryOf(Host host) throws Exception {
        Map<Path, String> before = checksums(cluster.dataDirectory(host));

        host.start(old);

        assertThat(host.daemon().exitCode()).isEqualTo(1);
        assertThat(host.log()).anyMatch(line -> line.contains("was written by a newer version of Rumor"));
        assertThat(checksums(cluster.dataDirectory(host))).isEqualTo(before);
    }

    /// Omits the file `lock`, into which each daemon writes its process id before it reads the directory.
    private static Map<Path, String> checksums(Path directory) throws Exception {
        Map<Path, String> checksums = new TreeMap<>();
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                byte[] hash = MessageDigest.getInstance("SHA-256").digest(Files.readAllBytes(file));
                checksums.put(directory.relativize(file), HexFormat.of().formatHex(hash));
            }
        }
        checksums.remove(Path.of("lock"));
        return checksums;
    }

    void awaitKeys(List<Host> hosts, Map<String, String> keys) {
        for (Host host : hosts) {
            await("keys at " + host)
                    .untilAsserted(() -> assertThat(cluster.query(old, host, JavaClient::keys))
                            .isEqualTo(keys));
        }
    }
}
