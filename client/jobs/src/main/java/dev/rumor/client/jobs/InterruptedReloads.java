package dev.rumor.client.jobs;

import dev.rumor.client.Address;
import dev.rumor.client.cli.common.GracefulStop;
import dev.rumor.client.cli.files.FileWrites;
import dev.rumor.client.security.LocalTokens;
import dev.rumor.client.wire.Sha256;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/// Counts the processes that have ended during the reloads for one change. A `reload` that restarts Rumor or the host
/// would otherwise run for ever.
///
/// The file exists from the first reload of an update until the end of that update, so the reloads for a return to the
/// previous files count too. A command like `systemctl reboot` returns before this process ends. So if the next process
/// would reload again, the file remains for some seconds longer. This class is thread-safe.
@NullMarked
final class InterruptedReloads {

    private static final int MAX_BEGUN = 2;

    static final Executor LATER = CompletableFuture.delayedExecutor(10, TimeUnit.SECONDS);

    private final Path file;
    private final String command;
    private final Consumer<String> log;
    private final Executor later;
    private String change = "";

    /// Whether the file already counts this process for the change.
    private boolean isCounted;

    private boolean isUpdating;
    private boolean isRefusing;

    InterruptedReloads(Path file, Job job, Executor later, Consumer<String> log) {
        this.later = later;
        this.file = file;
        this.command = job.commands().reload().orElse("");
        this.log = log;
    }

    /// The file for a job whose own directory ends with its process.
    static Path fileOfUser(Job job, List<Address> daemon) {
        String id = hash(job.sources().file().toAbsolutePath() + " " + daemon);
        return Path.of(LocalTokens.stateHome(System.getenv()), "rumor-apply", id);
    }

    private static String hash(String text) {
        return Sha256.hex(text.getBytes(StandardCharsets.UTF_8));
    }

    /// Returns why the job must not reload for this change.
    synchronized Optional<StepFailure> beginUpdate(String newestWrite) {
        String next = hash(newestWrite + " " + command);
        isCounted &= next.equals(change);
        change = next;
        isRefusing = !isCounted && begun() >= MAX_BEGUN;
        isUpdating = !isRefusing;
        return isRefusing
                ? Optional.of(new StepFailure(
                        "reload: interrupted twice, so it is not repeated; change a key or the command, or send SIGHUP",
                        "",
                        true))
                : Optional.empty();
    }

    private int begun() {
        try {
            String[] words = Files.readString(file).split(" ");
            return words.length == 2 && words[0].equals(change) ? Integer.parseInt(words[1]) : 0;
        } catch (IOException | NumberFormatException none) {
            return 0;
        }
    }

    /// A full disk must not keep the program from its previous files, so a failure is only logged.
    synchronized void beginReload() {
        try {
            if (!isCounted) {
                Path directory = Files.createDirectories(Objects.requireNonNull(file.getParent()));
                FileWrites.replacePrivately(file, (change + " " + (begun() + 1)).getBytes(StandardCharsets.UTF_8));
                isCounted = true;
                try (FileChannel entries = FileChannel.open(directory)) {
                    entries.force(true);
                }
            }
        } catch (IOException e) {
            log.accept("warning: cannot count the reloads: " + StepFailure.describe(e));
        }
    }

    /// @param isDone whether the next process would find nothing to reload
    synchronized void endUpdate(boolean isDone) {
        isUpdating = false;
        if (isDone || !isCounted) {
            forget();
        } else {
            later.execute(this::forgetUnlessStopping);
        }
    }

    /// Also call this when the job ends before its process.
    synchronized void forgetUnlessStopping() {
        if (isCounted && !isUpdating && !GracefulStop.hasBegun()) {
            forget();
        }
    }

    private void forget() {
        isCounted = false;
        file.toFile().delete();
    }

    /// Permits the next reload.
    synchronized void retry() {
        if (isRefusing) {
            file.toFile().delete();
        }
    }
}
