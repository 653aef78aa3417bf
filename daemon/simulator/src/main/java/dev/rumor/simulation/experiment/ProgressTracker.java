package dev.rumor.simulation.experiment;

import dev.rumor.protocol.log.Run;
import dev.rumor.protocol.message.Message;
import dev.rumor.simulation.SimulatedHost;
import dev.rumor.simulation.Simulation;
import dev.rumor.simulation.SimulationObserver;
import dev.rumor.simulation.experiment.ExperimentProgress.Phase;
import java.time.Duration;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/// Reports the progress of an experiment. It counts messages and not virtual time, because one virtual millisecond of
/// a large cluster can take seconds.
@NullMarked
final class ProgressTracker implements SimulationObserver {

    private static final int MESSAGES_PER_REPORT = 256;

    private final Simulation simulation;
    private final Consumer<ExperimentProgress> listener;
    private Phase phase = Phase.FORMING;
    private long phaseBegin;
    private int startedNodes;
    private long records;
    private long messages;
    private long detectorMessages;

    ProgressTracker(Simulation simulation, Consumer<ExperimentProgress> listener) {
        this.simulation = simulation;
        this.listener = listener;
    }

    void begin(Phase next) {
        phase = next;
        phaseBegin = simulation.now();
        report();
    }

    @Override
    public void processStarted(SimulatedHost host) {
        if (host.starts() == 1) {
            startedNodes++;
            report();
        }
    }

    @Override
    public void recordsEncoded(SimulatedHost host, Run run) {
        records += run.count();
        report(); // a single node sends no messages
    }

    @Override
    public void messageSent(SimulatedHost from, SimulatedHost to, Message message, int bytes) {
        if (message instanceof Message.Heartbeat
                || message instanceof Message.Reports
                || message instanceof Message.ReportIds) {
            detectorMessages++;
        }
        if (++messages % MESSAGES_PER_REPORT == 0) {
            report();
        }
    }

    private void report() {
        Duration time = Duration.ofNanos(simulation.now() - phaseBegin);
        double detectorShare = (double) detectorMessages / Math.max(1, messages);
        listener.accept(new ExperimentProgress(phase, time, startedNodes, records, detectorShare));
    }
}
