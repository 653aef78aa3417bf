package dev.rumor.restarts;

import dev.rumor.client.consumers.Pacing;
import dev.rumor.client.consumers.RestartRequest;
import dev.rumor.client.consumers.RestartRequest.Step;
import dev.rumor.restarts.TurnRule.Host;
import dev.rumor.wire.questions.Turn;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;

/// Hosts with the real [LocalRestarts], a job and a program, in virtual time. Entries, questions and answers are late
/// by random times, and the hosts notice a crash or a partition only after [#DETECTION_MILLIS].
final class RestartFleet {
    static final int DETECTION_MILLIS = 6_000;

    /// A program with this change never becomes healthy, and its job cannot repair it.
    static final String BAD = "bad";

    /// A program with this change kills its host.
    static final String FATAL = "fatal";

    private static final int TICK_MILLIS = 250;
    private static final int MAX_DELAY_MILLIS = 1_200;
    private static final int ANSWER_MILLIS = 5_000;
    private static final String SERVICE = "shop";

    private record Event(long millis, long order, Runnable action) {}

    final List<Machine> machines = new ArrayList<>();
    final SplittableRandom random;
    Pacing pacing =
            new Pacing(SERVICE, "25%", Duration.ofSeconds(1), Duration.ofMinutes(5), Duration.ofSeconds(10), false);

    /// Runs when a healthy instance begins its restart.
    Consumer<Machine> onRestart = _ -> {};

    int maxDelayMillis = MAX_DELAY_MILLIS;
    int retryMillis = 20_000;
    int minStartMillis = 1_000;
    long now;
    private long events;
    private long splitMillis = -DETECTION_MILLIS;
    private final PriorityQueue<Event> queue =
            new PriorityQueue<>(Comparator.comparingLong(Event::millis).thenComparingLong(Event::order));

    RestartFleet(int size, long seed) {
        random = new SplittableRandom(seed);
        for (int k = 0; k < size; k++) {
            machines.add(new Machine(k, size));
        }
        for (Machine each : machines) {
            machines.forEach(other -> each.seen[other.number] = other.published);
            after(random.nextInt(TICK_MILLIS), each::tick);
        }
    }

    void after(long millis, Runnable action) {
        queue.add(new Event(now + millis, events++, action));
    }

    private int delay() {
        return random.nextInt(maxDelayMillis);
    }

    void run(long millis) {
        long end = now + millis;
        while (queue.element().millis() <= end) {
            Event next = queue.remove();
            now = next.millis();
            next.action().run();
        }
        now = end;
    }

    /// Returns whether the condition has become true within ten minutes.
    boolean runUntil(BooleanSupplier condition) {
        for (long end = now + 600_000; now < end && !condition.getAsBoolean(); ) {
            run(TICK_MILLIS);
        }
        return condition.getAsBoolean();
    }

    void write(String change) {
        machines.forEach(each -> after(delay(), () -> each.wanted = change));
    }

    long count(Predicate<Machine> condition) {
        return machines.stream().filter(condition).count();
    }

    /// @param isAside selects one side; a constant ends the partition
    void split(Predicate<Machine> isAside) {
        splitMillis = now;
        machines.forEach(each -> each.isAside = isAside.test(each));
        machines.forEach(Machine::announce);
    }

    /// Whether all hosts know the sides.
    boolean isSettled() {
        return now - splitMillis > 2 * DETECTION_MILLIS;
    }

    final class Machine implements RestartHost {
        final int number;
        LocalRestarts daemon = new LocalRestarts(this);
        String wanted = "first";
        String running = wanted;
        Step step = Step.DONE;
        boolean isAside;
        boolean isUp = true;
        boolean hasJob = true;
        boolean isInMaintenance;
        boolean canWrite = true;
        boolean isEvicted;

        /// Whether the job returns to working files after a failure.
        boolean repairsBad;

        private final Host[] seen;
        private final long[] seenVersions;
        private Host published;
        private long version;
        private String attempted = wanted;
        private long stepMillis;
        private long healthyMillis;

        private Machine(int number, int size) {
            this.number = number;
            seen = new Host[size];
            seenVersions = new long[size];
            published = new Host(name(), false, Set.of(SERVICE), List.of());
        }

        boolean isRunning() {
            return isUp && now >= healthyMillis && !running.equals(BAD);
        }

        boolean isDrained() {
            return isUp && !daemon.drained().isEmpty();
        }

        boolean serves() {
            return isRunning() && !isInMaintenance && !isDrained();
        }

        boolean reaches(Machine other) {
            return isUp && other.isUp && isAside == other.isAside;
        }

        void crash() {
            isUp = false;
            announce();
        }

        /// The program starts with the previous files, and the job after the host is present everywhere.
        void boot() {
            isUp = true;
            daemon = new LocalRestarts(this);
            daemon.restore(published.turns());
            running = step == Step.DONE ? running : "previous";
            attempted = running;
            step = Step.DONE;
            hasJob = false;
            after(2 * MAX_DELAY_MILLIS, () -> hasJob = true);
            machines.forEach(each -> each.send(this));
            announce();
        }

        private void announce() {
            machines.forEach(this::send);
        }

        private void send(Machine receiver) {
            Host state = published;
            long sent = ++version;
            boolean arrives = reaches(receiver);
            after(arrives ? delay() : DETECTION_MILLIS, () -> {
                if (sent > receiver.seenVersions[number]) {
                    Host last = receiver.seen[number];
                    receiver.seenVersions[number] = sent;
                    receiver.seen[number] = arrives ? state : new Host(name(), true, last.healthy(), last.turns());
                }
            });
        }

        private void tick() {
            after(TICK_MILLIS, this::tick);
            if (isUp && hasJob) {
                runJob();
            }
            if (isUp) {
                daemon.proceed();
                Host state = new Host(name(), false, healthy(), canWrite ? daemon.turns() : published.turns());
                if (!state.equals(published)) {
                    published = state;
                    machines.stream().filter(this::reaches).forEach(this::send);
                }
            }
        }

        private Set<String> healthy() {
            return serves() ? Set.of(SERVICE) : Set.of();
        }

        private void runJob() {
            if (!attempted.equals(wanted) && (step == Step.DONE || step == Step.FAILED || step == Step.WAIT)) {
                attempted = wanted;
                enter(Step.WAIT);
            }
            if (step == Step.DONE) {
                return;
            }
            boolean isReady = request().isReady();
            long millis = now - stepMillis;
            if (step == Step.WAIT && isReady) {
                restart();
            } else if (step == Step.RELOAD) {
                enter(Step.VERIFY);
            } else if (step == Step.VERIFY
                    && (isReady || millis > pacing.confirmTimeout().toMillis())) {
                running = isReady || !repairsBad ? running : "previous";
                enter(isReady ? Step.DONE : Step.FAILED);
            } else if (step == Step.FAILED && millis > retryMillis) {
                enter(Step.WAIT);
            }
        }

        private void restart() {
            boolean wasRunning = isRunning() && !isInMaintenance;
            enter(Step.RELOAD);
            running = attempted;
            healthyMillis = now + minStartMillis + random.nextInt(4_000);
            if (wasRunning) {
                onRestart.accept(this);
            }
            if (running.equals(FATAL)) {
                crash();
            }
        }

        private void enter(Step next) {
            step = next;
            stepMillis = now;
            request();
        }

        RestartRequest.Reply request() {
            Duration since = Duration.ofMillis(step == Step.VERIFY ? now - stepMillis : 0);
            return daemon.request(1, new RestartRequest("job", "", pacing, attempted, step, since), _ -> true);
        }

        /// The cluster deletes the entries of a removed member.
        void remove() {
            machines.forEach(each -> each.seen[number] = null);
        }

        List<Turn> turns() {
            return daemon.turns();
        }

        @Override
        public String name() {
            return "n" + number;
        }

        @Override
        public long nanos() {
            return now * 1_000_000;
        }

        /// The clocks differ.
        @Override
        public long wallMillis() {
            return 1 + now + number % 7 * 1_000L;
        }

        @Override
        public double random() {
            return random.nextDouble();
        }

        @Override
        public Optional<List<Instance>> instances(String restarts) {
            boolean isHealthy = isRunning() && !isInMaintenance;
            String problem = isRunning() ? "" : "down";
            return Optional.of(List.of(
                    new Instance(SERVICE, SERVICE, isHealthy, !isRunning(), problem, OptionalLong.of(nanos()))));
        }

        @Override
        public List<Host> hosts(String service) {
            List<Host> hosts = new ArrayList<>();
            for (Host each : seen) {
                if (each != null) {
                    hosts.add(each);
                }
            }
            return hosts;
        }

        @Override
        public void ask(String service, Consumer<Map<String, Optional<Host>>> done) {
            Map<String, Optional<Host>> answers = new TreeMap<>();
            int end = 0;
            for (Machine other : machines) {
                if (other != this && seen[other.number] != null && !seen[other.number].isAbsent()) {
                    answers.put(other.name(), Optional.empty());
                    int there = delay();
                    end = Math.max(end, reaches(other) ? there + delay() : ANSWER_MILLIS);
                    after(there, () -> {
                        if (reaches(other)) {
                            Host answer = new Host(other.name(), false, other.healthy(), other.daemon.answer(service));
                            answers.put(other.name(), Optional.of(answer));
                        }
                    });
                }
            }
            after(end + 1, () -> done.accept(answers));
        }

        @Override
        public boolean isEvicted(String host) {
            return machines.get(Integer.parseInt(host.substring(1))).isEvicted;
        }

        @Override
        public void runChecks(String instance) {}
    }
}
