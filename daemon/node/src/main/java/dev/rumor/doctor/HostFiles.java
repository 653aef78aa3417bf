package dev.rumor.doctor;

import static dev.rumor.client.Finding.Severity.CRITICAL;
import static dev.rumor.client.Finding.Severity.UNKNOWN;
import static dev.rumor.client.Finding.Severity.WARNING;

import dev.rumor.client.Finding;
import dev.rumor.client.internal.DiagnosisResults;
import dev.rumor.client.security.CredentialFiles;
import dev.rumor.client.security.Token;
import dev.rumor.client.text.Quantity;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// Inspects the free space and the files of this node. A hanging file system blocks one thread of this class,
/// but no answer.
final class HostFiles {

    static final String SECRET_FILE = "secret_file";
    private static final long LOW_BYTES = 1L << 30;

    /// Enough to parse the files on a busy host, and less than the time for an answer.
    private static final int MAX_SECONDS = 3;

    private final String name;
    private final Optional<Path> dataDir;
    private final Optional<Path> secret;
    private final Supplier<List<Finding>> contents;
    private CompletableFuture<List<Finding>> inspection = CompletableFuture.completedFuture(List.of());
    private CompletableFuture<List<Finding>> result = inspection;

    HostFiles(String name, Optional<Path> dataDir, Optional<Path> secret, Supplier<List<Finding>> contents) {
        this.contents = contents;
        this.name = name;
        this.dataDir = dataDir;
        this.secret = secret;
    }

    /// Completes within [#MAX_SECONDS], on any thread.
    synchronized CompletableFuture<List<Finding>> inspect() {
        if (inspection.isDone()) {
            // A virtual thread would block its carrier.
            inspection = CompletableFuture.supplyAsync(
                    this::read, Thread.ofPlatform().daemon().name("rumor-doctor")::start);
            result = inspection
                    .copy()
                    .orTimeout(MAX_SECONDS, TimeUnit.SECONDS)
                    .exceptionally(failure -> List.of(DiagnosisResults.finding(
                            UNKNOWN,
                            "unknown",
                            name,
                            "its free space and its files could not be checked within " + MAX_SECONDS + " s",
                            "check the disks of this host")));
        }
        return result;
    }

    private List<Finding> read() {
        List<Finding> findings = new ArrayList<>();
        secret.flatMap(this::checkMode).ifPresent(findings::add);
        dataDir.map(Path::toFile).ifPresent(directory -> {
            checkSpace(directory.getUsableSpace(), directory.getTotalSpace()).ifPresent(findings::add);
            File[] keys = directory.listFiles((parent, file) -> file.endsWith(".key") || file.equals(Token.LOCAL_FILE));
            if (keys == null) {
                findings.add(DiagnosisResults.finding(
                        CRITICAL,
                        "disk",
                        name,
                        "its data directory cannot be read",
                        "check that it exists, and that its disk is mounted"));
            } else {
                Stream.of(keys)
                        .sorted()
                        .forEach(each -> checkMode(each.toPath()).ifPresent(findings::add));
            }
        });
        findings.addAll(FindingDetails.limit(contents.get()));
        return findings.stream().distinct().toList();
    }

    /// A tenth of a large disk is plenty, and a small volume never has [#LOW_BYTES].
    Optional<Finding> checkSpace(long free, long total) {
        return free >= Math.min(total / 10, LOW_BYTES)
                ? Optional.empty()
                : Optional.of(DiagnosisResults.finding(
                        WARNING,
                        "disk",
                        name,
                        "its disk has only " + Quantity.bytes(free) + " of " + Quantity.bytes(total) + " free",
                        "free space on the disk of its data directory"));
    }

    /// The group may read a secret, because systemd and Kubernetes pass it to the daemon in this way.
    private Optional<Finding> checkMode(Path file) {
        Path path = file.toAbsolutePath();
        try {
            Set<PosixFilePermission> mode = Files.getPosixFilePermissions(path);
            boolean isWritable = mode.contains(PosixFilePermission.OTHERS_WRITE);
            return isWritable || mode.contains(PosixFilePermission.OTHERS_READ)
                    ? Optional.of(DiagnosisResults.finding(
                            WARNING,
                            SECRET_FILE,
                            name,
                            "all users of its host can " + (isWritable ? "change " : "read ") + path,
                            "run 'chmod o-rwx' on this file, and replace the secret if you do not trust them"))
                    : Optional.empty();
        } catch (IOException failed) {
            return Optional.of(DiagnosisResults.finding(
                    WARNING,
                    SECRET_FILE,
                    name,
                    "it cannot check " + path + ": " + CredentialFiles.reason(failed),
                    "restore this file before the next start"));
        } catch (UnsupportedOperationException hasNoModes) {
            return Optional.empty();
        }
    }
}
