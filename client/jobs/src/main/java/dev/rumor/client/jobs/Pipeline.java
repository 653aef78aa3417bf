package dev.rumor.client.jobs;

import dev.rumor.client.RumorException;
import dev.rumor.client.cli.files.FileSet;
import dev.rumor.client.cli.watch.ChangeCommand;
import dev.rumor.client.text.Quantity;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import org.jspecify.annotations.NullMarked;

/// One attempt of a job: render, install, check, reload and confirm. After a failure, the directory has the previous
/// files.
@NullMarked
final class Pipeline implements ChangeSearch.Steps {
    private static final long FIRST_CONFIRM_PAUSE_MILLIS = 50;
    private static final long MAX_CONFIRM_PAUSE_MILLIS = 1_000;

    private interface Installation {
        void run() throws IOException;
    }

    private final Job job;
    private final Renderer renderer;
    private final FileSet files;
    private final Map<String, String> environment;
    private final Consumer<String> log;
    private final LongPredicate pause;
    private final Reloads reloads;
    private final InterruptedReloads interruptions;
    private long pauseEndNanos = System.nanoTime();
    private boolean defersReload;

    /// @param connection see [ChangeCommand#connection]
    /// @param pause see [JobSources#awaitPause]
    Pipeline(
            Job job,
            Renderer renderer,
            FileSet files,
            Map<String, String> connection,
            LongPredicate pause,
            Reloads reloads,
            InterruptedReloads interruptions,
            Consumer<String> log) {
        this.interruptions = interruptions;
        this.pause = pause;
        this.reloads = reloads;
        this.job = job;
        this.renderer = renderer;
        this.files = files;
        this.log = log;
        environment = new HashMap<>(connection);
        environment.put("RUMOR_DIRECTORY", files.directory().toString());
    }

    /// For a program that has not started: files that pass `check` stay, and the next run of the job reloads.
    void deferReload() {
        defersReload = true;
    }

    /// When the next change may begin.
    long pauseEndNanos() {
        return pauseEndNanos;
    }

    @Override
    public void apply(JobData data, boolean mustCheck) throws StepFailure {
        Renderer.Rendered rendered = renderer.render(data);
        apply(() -> files.install(rendered.files()), rendered.revision(), mustCheck);
    }

    /// @param revision empty if it is unknown, so that nothing can be confirmed
    private void apply(Installation installation, String revision, boolean mustCheck) throws StepFailure {
        environment.put("RUMOR_REVISION", revision);
        try {
            int changed = installAndCheck(installation, mustCheck);
            if (changed > 0 && !defersReload && !reloads.mayReload()) {
                files.restore(false); // a program that starts by itself must not get the files before its turn
                reloads.awaitTurn();
                changed = installAndCheck(installation, mustCheck);
            }
            boolean needsReload = changed > 0 && !defersReload;
            if (needsReload) {
                reloadAndConfirm(!revision.isEmpty());
            }
            files.commit(!defersReload);
            if (needsReload && !revision.isEmpty()) {
                log.accept((mustCheck ? "recovered from a failure with" : "applied") + " revision " + revision
                        + ", which changes " + changed + (changed == 1 ? " file" : " files"));
            }
        } catch (StepFailure | IOException | RumorException e) {
            throw undo(e);
        }
    }

    /// Returns the number of files that the program lacks.
    private int installAndCheck(Installation installation, boolean mustCheck) throws IOException, StepFailure {
        installation.run();
        int changed = files.unconfirmed().size();
        if (changed > 0 || mustCheck) {
            run("check", job.commands().check());
        }
        return changed;
    }

    private void reloadAndConfirm(boolean canConfirm) throws IOException, StepFailure {
        if (job.commands().reload().isEmpty() && job.commands().confirm().isEmpty()) {
            return;
        }
        if (job.commands().reload().isPresent()) {
            files.keepIfInterrupted();
            interruptions.beginReload();
        }
        reloads.beginReload();
        try {
            reload();
            if (canConfirm) {
                confirm();
            }
            reloads.awaitHealth();
        } catch (Reloads.Outdated e) {
            files.restore(true);
            throw e;
        } finally {
            reloads.endReload();
        }
    }

    @Override
    public void check(JobData data) throws StepFailure {
        try {
            files.install(renderer.render(data).files());
            run("check", job.commands().check());
            files.restore(false);
        } catch (StepFailure | IOException | RumorException e) {
            throw undo(e);
        }
    }

    @Override
    public boolean awaitPause() {
        return pause.test(pauseEndNanos);
    }

    @Override
    public void reloadPrevious() throws StepFailure {
        if (!files.unconfirmed().isEmpty()) {
            apply(files::installLastGood, "", false);
        }
    }

    /// Installs files without running a command. The next attempt runs the commands.
    void force(Map<String, byte[]> contents) throws StepFailure {
        try {
            files.install(contents);
            files.commit(false);
        } catch (IOException | RumorException e) {
            throw undo(e);
        }
    }

    private StepFailure undo(Exception cause) {
        StepFailure failure = cause instanceof StepFailure step ? step : new StepFailure(StepFailure.describe(cause));
        try {
            files.restore(failure.wasReloaded);
        } catch (IOException | RumorException e) {
            log.accept("cannot finish the return to the previous files: " + StepFailure.describe(e));
        }
        return failure;
    }

    private void reload() throws StepFailure {
        if (job.commands().reload().isPresent()) {
            try {
                run("reload", job.commands().reload());
            } finally {
                pauseEndNanos = System.nanoTime() + job.commands().pause().toNanos();
            }
        }
    }

    /// Most programs take their files some time after the signal.
    private void confirm() throws StepFailure {
        Duration limit = job.commands().confirmTimeout();
        long start = System.nanoTime();
        for (long millis = FIRST_CONFIRM_PAUSE_MILLIS; ; millis = Math.min(2 * millis, MAX_CONFIRM_PAUSE_MILLIS)) {
            try {
                run("confirm", job.commands().confirm());
                return;
            } catch (StepFailure e) {
                if (System.nanoTime() - start >= limit.toNanos()
                        || Thread.currentThread().isInterrupted()) {
                    throw new StepFailure(
                            "the program has not taken the files within " + Quantity.format(limit) + "; " + e.reason(),
                            e.details,
                            true);
                }
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(millis));
            reloads.requireCurrent();
        }
    }

    private void run(String step, Optional<String> text) throws StepFailure {
        if (text.isEmpty()) {
            return;
        }
        boolean confirms = step.equals("confirm");
        Duration limit =
                confirms ? job.commands().confirmTimeout() : job.commands().timeout();
        Path output = job.identity().isPresent() ? files.privateDirectory().resolve("output") : null;
        try {
            new ChangeCommand(text.get(), "", environment, ChangeCommand.FIRST_WARNING, limit)
                    .run(files.unconfirmed(), log, confirms ? "confirm_timeout" : "timeout", output);
        } catch (ChangeCommand.FailedException e) {
            throw new StepFailure(step + ": " + e.getMessage(), e.lastLines, !step.equals("check"));
        } catch (IOException e) {
            throw new StepFailure(step + ": " + StepFailure.describe(e), "", !step.equals("check"));
        }
    }
}
