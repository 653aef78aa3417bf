package dev.rumor.client.jobs;

import dev.rumor.client.ErrorCode;
import dev.rumor.client.RumorException;
import dev.rumor.client.consumers.JobReport.Activity;
import dev.rumor.client.consumers.Pacing;
import dev.rumor.client.consumers.RestartRequest.Reply;
import dev.rumor.client.consumers.RestartRequest.Step;
import dev.rumor.client.text.Quantity;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The reloads of a job with `restarts`. All reloads of one update share a turn, including the return to the previous
/// files.
@NullMarked
final class PacedReloads implements Reloads {
    private static final long POLL_MILLIS = 250;
    private static final Set<ErrorCode> REFUSALS =
            Set.of(ErrorCode.DENIED, ErrorCode.INVALID, ErrorCode.NEEDS_UPGRADE, ErrorCode.QUOTA);

    interface Daemon {
        /// @throws RumorException if the daemon has not answered, or refuses the step
        Reply send(String change, Step step);

        void close();
    }

    /// The rest of the job.
    interface Run {
        void report(Activity activity);

        /// Whether a key or an instance has changed since the update began.
        boolean hasChanged();

        boolean hasNewKeys();

        /// Lets the other jobs of the program run until [#resume].
        void suspend();

        void resume() throws InterruptedException;
    }

    private final Pacing pacing;
    private final Daemon daemon;
    private final Run run;
    private final Consumer<String> log;

    private String change = "";
    private boolean hasTurn;

    /// Newer keys interrupt one start in each turn. So a revert is quick, but frequent writes cannot prevent all
    /// starts.
    private boolean wasInterrupted;

    /// The first update also ends the turn of an earlier process.
    private boolean isKnownToDaemon = true;

    private long answerNanos;
    private @Nullable Reply loggedPhase;

    PacedReloads(Pacing pacing, Daemon daemon, Run run, Consumer<String> log) {
        this.pacing = pacing;
        this.daemon = daemon;
        this.run = run;
        this.log = log;
    }

    @Override
    public void beginUpdate(String newChange) {
        change = newChange;
    }

    @Override
    public boolean mayReload() throws StepFailure {
        answerNanos = System.nanoTime();
        return hasTurn || askForTurn();
    }

    private boolean askForTurn() throws StepFailure {
        isKnownToDaemon = true;
        Reply reply =
                ask(Step.WAIT).orElse(new Reply(false, false, "waiting for its turn: the daemon does not answer"));
        hasTurn = reply.isReady();
        if (!hasTurn) {
            Activity.Kind kind = reply.hasTurn() ? Activity.Kind.RESTARTING : Activity.Kind.WAITING;
            run.report(new Activity(kind, reply.description()));
        }
        // The holders change with each turn, so the log has only the first ones.
        Reply phase = new Reply(reply.isReady(), reply.hasTurn(), "");
        if (!reply.description().isEmpty() && !phase.equals(loggedPhase)) {
            log.accept(reply.description());
        }
        loggedPhase = phase;
        return hasTurn;
    }

    @Override
    public void awaitTurn() throws StepFailure {
        run.suspend();
        try {
            do {
                pause();
                if (run.hasChanged()) {
                    throw new Outdated();
                }
            } while (!askForTurn());
        } finally {
            resume();
        }
    }

    private void resume() {
        try {
            run.resume();
        } catch (InterruptedException e) {
            throw stopped();
        }
    }

    @Override
    public void beginReload() {
        run.report(new Activity(Activity.Kind.RESTARTING, "restarting"));
        announce(Step.RELOAD);
    }

    @Override
    public void requireCurrent() {
        if (!wasInterrupted && run.hasNewKeys()) {
            wasInterrupted = true;
            throw new Outdated();
        }
    }

    /// The time in which the daemon is away does not count, because nobody runs the checks then.
    @Override
    public void awaitHealth() throws StepFailure {
        answerNanos = System.nanoTime();
        long startNanos = answerNanos;
        while (true) {
            Optional<Reply> reply = ask(Step.VERIFY);
            if (reply.isEmpty()) {
                startNanos = System.nanoTime();
            } else if (reply.get().isReady()) {
                return;
            } else if (System.nanoTime() - startNanos >= pacing.confirmTimeout().toNanos()) {
                throw new StepFailure(
                        "the instance was not healthy within " + Quantity.format(pacing.confirmTimeout())
                                + " (confirm_timeout): " + reply.get().description(),
                        "",
                        true);
            }
            pause();
            requireCurrent();
        }
    }

    @Override
    public void endUpdate(boolean hasFailed) {
        hasTurn = false;
        wasInterrupted = false;
        loggedPhase = null;
        if (isKnownToDaemon) {
            announce(hasFailed ? Step.FAILED : Step.DONE);
            isKnownToDaemon = hasFailed;
        }
        run.report(Activity.IDLE);
    }

    /// Returns nothing while the daemon is away.
    private Optional<Reply> ask(Step step) throws StepFailure {
        try {
            Reply reply = daemon.send(change, step);
            answerNanos = System.nanoTime();
            return Optional.of(reply);
        } catch (RumorException e) {
            if (REFUSALS.contains(e.code())
                    || System.nanoTime() - answerNanos >= pacing.timeout().toNanos()) {
                throw new StepFailure("restarts: " + e.getMessage(), "", step == Step.VERIFY);
            }
            return Optional.empty();
        }
    }

    private void announce(Step step) {
        try {
            daemon.send(change, step);
        } catch (RumorException e) {
            // The lease repeats the step.
        }
    }

    private static void pause() {
        try {
            Thread.sleep(POLL_MILLIS);
        } catch (InterruptedException e) {
            throw stopped();
        }
    }

    private static CancellationException stopped() {
        Thread.currentThread().interrupt();
        return new CancellationException();
    }

    @Override
    public void close() {
        daemon.close();
    }
}
