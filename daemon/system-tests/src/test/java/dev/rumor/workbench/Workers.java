package dev.rumor.workbench;

import dev.rumor.workbench.TestWorkload.Operation;
import dev.rumor.workbench.TestWorkload.Operation.Outcome;
import dev.rumor.workbench.TestWorkload.Request;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import tools.jackson.databind.node.ObjectNode;

/// Runs the operations of a run with one client per node. Each client runs one operation at a time.
final class Workers {

    private final Scheduler scheduler;
    private final WorkbenchSettings settings;
    private final RandomGenerator random;
    private final Supplier<WorkbenchClient> clients;
    private final Consumer<String> onError;
    private final List<Worker> workers = new ArrayList<>();
    private final List<Operation> history = new ArrayList<>();
    private long writes;
    private int nextIndex;
    private boolean isWaitingForWorker;
    private boolean isStopped;

    /// @param clients creates a new client at each call
    Workers(
            Scheduler scheduler,
            WorkbenchSettings settings,
            RandomGenerator random,
            Supplier<WorkbenchClient> clients,
            Consumer<String> onError) {
        this.scheduler = scheduler;
        this.settings = settings;
        this.random = random;
        this.clients = clients;
        this.onError = onError;
        for (int k = 0; k < settings.nodes; k++) {
            workers.add(new Worker(k));
        }
    }

    /// Runs operations until [#stop]. Their intervals are uniformly distributed between 0 and twice the mean.
    void start() {
        startOperation();
    }

    void stop() {
        isStopped = true;
    }

    boolean areIdle() {
        return workers.stream().noneMatch(worker -> worker.isBusy);
    }

    void readAll() {
        workers.forEach(worker -> worker.perform(settings.workload.read(), true));
    }

    /// In the order of completion.
    List<Operation> history() {
        return history;
    }

    /// If all clients are busy, the operation waits for the first free one. The delay is not compensated later.
    private void startOperation() {
        if (isStopped) {
            return;
        }
        Optional<Worker> freeWorker = freeWorker();
        if (freeWorker.isEmpty()) {
            isWaitingForWorker = true;
            return;
        }
        Request request = settings.workload.randomRequest(writes, random);
        writes += request.isRead() ? 0 : 1;
        freeWorker.get().perform(request, false);
        scheduler.at(
                scheduler.now() + (long) (random.nextDouble() * 2e9 / settings.ratePerSecond), this::startOperation);
    }

    private void startWaitingOperation() {
        if (isWaitingForWorker) {
            isWaitingForWorker = false;
            startOperation();
        }
    }

    /// Selects the next free worker, starting at an index that increases with each call. Like Jepsen 0.3.7, it
    /// counts the nemesis as the last worker.
    private Optional<Worker> freeWorker() {
        int start = nextIndex;
        for (int k = 0; k < workers.size(); k++) {
            Worker worker = workers.get((Math.min(start, workers.size()) + k) % workers.size());
            if (!worker.isBusy) {
                nextIndex = (nextIndex + 1) % (workers.size() + 1);
                return Optional.of(worker);
            }
        }
        return Optional.empty();
    }

    private final class Worker {
        private final int node;
        private WorkbenchClient client = clients.get();
        private boolean isBusy;

        Worker(int node) {
            this.node = node;
        }

        void perform(Request request, boolean isFinalRead) {
            isBusy = true;
            long invokedAt = scheduler.now();
            client.request("n" + node, request.body(), settings.replyTimeout(), reply -> {
                Outcome outcome = reply.map(body -> outcome(request, body)).orElse(Outcome.UNKNOWN);
                if (outcome == Outcome.UNKNOWN && settings.workload.isIdempotent(request)) {
                    outcome = Outcome.FAILED;
                }
                history.add(new Operation(
                        request,
                        node,
                        isFinalRead,
                        invokedAt,
                        scheduler.now(),
                        outcome,
                        outcome == Outcome.OK ? reply.orElseThrow().path(request.replyField()) : null));
                if (outcome == Outcome.UNKNOWN && !settings.workload.keepsClient()) {
                    client.close();
                    client = clients.get();
                }
                isBusy = false;
                startWaitingOperation();
            });
        }

        private Outcome outcome(Request request, ObjectNode body) {
            if (body.path("type").asString().equals("error")) {
                return settings.workload.isDefiniteError(body.path("code").asInt()) ? Outcome.FAILED : Outcome.UNKNOWN;
            }
            Optional<String> error = request.invalidReply(body);
            error.ifPresent(reason -> onError.accept("n" + node + " answered " + body + ": " + reason));
            return error.isPresent() ? Outcome.UNKNOWN : Outcome.OK;
        }
    }
}
