package dev.rumor.usage;

import dev.rumor.api.JobWatch;
import dev.rumor.api.Principal;
import dev.rumor.client.KeyUsage;
import dev.rumor.client.KeyValue;
import dev.rumor.client.internal.KeyResults;
import dev.rumor.client.text.ManifestKey;
import dev.rumor.keys.watch.ShownKeys;
import dev.rumor.protocol.Event;
import dev.rumor.state.usage.Use;
import dev.rumor.storage.Disk;
import dev.rumor.storage.migration.FormerRelease;
import dev.rumor.wire.questions.ForgetCodec;
import dev.rumor.wire.questions.UsageCodec;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.slf4j.Logger;

/// The clients that use keys on this member. Any thread can use this class.
public final class LocalUsers {

    private static final Duration SAVE_INTERVAL = Duration.ofHours(1);

    /// After the start of the daemon, its jobs need a moment to connect again.
    private static final Duration RECONNECT_TIME = Duration.ofSeconds(10);

    private final UsageTable table = new UsageTable(System::currentTimeMillis);
    private final Set<OpenRead> open = ConcurrentHashMap.newKeySet();

    private final StagedReads staged;
    private final Supplier<List<CommandUse>> commands;
    private volatile Supplier<List<JobWatch>> stoppedJobs = List::of;
    private volatile long startNanos = System.nanoTime();
    private volatile Optional<UsageFile> file = Optional.empty();
    private volatile Optional<Future<?>> timer = Optional.empty();

    public LocalUsers(Supplier<List<CommandUse>> commands, StagedReads staged) {
        this.commands = commands;
        this.staged = staged;
    }

    /// @param jobs the jobs of this member that are known but have no running watch; safe on any thread
    public void setStoppedJobs(Supplier<List<JobWatch>> jobs) {
        stoppedJobs = jobs;
    }

    /// Reads the file, so call this before the node starts.
    ///
    /// @param hasKeys a new directory with keys was restored from a backup, and its programs have read them before
    public void load(Path directory, Event.Started started, boolean hasKeys, Logger log) {
        UsageFile saved = new UsageFile(Disk.of(directory), table, log);
        if (started.origin().isPresent() || hasKeys) {
            saved.load(FormerRelease.hadNoUsage(started));
        }
        file = Optional.of(saved);
        table.setListener(() -> saved.save(UsageFormat.State.GROWING));
    }

    public void start(ScheduledExecutorService loop) {
        startNanos = System.nanoTime();
        timer = Optional.of(
                loop.scheduleWithFixedDelay(this::refresh, 0, SAVE_INTERVAL.toMillis(), TimeUnit.MILLISECONDS));
    }

    /// A watcher can stay open for longer than the table keeps its row.
    private void refresh() {
        open.forEach(read -> read.interests.get().forEach(table::noteStillOpen));
        table.expire();
        file.ifPresent(each -> each.save(UsageFormat.State.SETTLED));
    }

    /// Waits for the disk.
    public void close() {
        timer.ifPresent(each -> each.cancel(false));
        file.ifPresent(UsageFile::close);
    }

    public ReadNotes notesOf(String name, Principal client) {
        return new ProgramReads(table, value -> staged.received(value, name), open, name, client);
    }

    /// A gate receives a value with its result, because only then does its scope show whether the value affects it.
    public ReadNotes notesOf(String name, Principal client, JobWatch job) {
        Consumer<KeyValue> receipts = value -> {
            if (!job.isGate() && !ManifestKey.matches(value.key())) {
                staged.received(value, name);
            }
        };
        return new ProgramReads(table, receipts, open, Interest.clientOfJob(name, job.name()), client);
    }

    /// The strongest use of each key, for the plan of a rollout.
    ///
    /// Each job whose sources contain a key is a user.
    List<Use> answer(List<String> keys) {
        List<CommandUse> current = commands.get();
        List<CommandUse> stopped = stopped();
        Map<String, Use> uses = uses(keys, current, stopped);
        boolean mayReturn = System.nanoTime() - startNanos < RECONNECT_TIME.toNanos();
        UnaryOperator<Use> withStoppedJob = other -> other.isUser() ? other : Use.STOPPED;
        addJobs(uses, keys, jobs(current), Use::withPossibleJob);
        addJobs(uses, keys, stopped, mayReturn ? Use::withPossibleJob : withStoppedJob);
        return keys.stream().map(uses::get).toList();
    }

    private static void addJobs(
            Map<String, Use> uses, List<String> keys, List<CommandUse> jobs, UnaryOperator<Use> change) {
        jobs.forEach(job ->
                job.watched(keys).forEach(key -> uses.computeIfPresent(key, (_, use) -> change.apply(use))));
    }

    /// Otherwise, its reads would make this member a user that cannot test the keys.
    public void forgetJob(String name) {
        table.forget(read -> read.belongsToJob(name));
    }

    /// See [dev.rumor.state.rollout.RolloutHost#hasStoppedJob].
    public boolean hasStoppedJob(List<String> keys) {
        return stopped().stream().anyMatch(job -> !job.watched(keys).isEmpty());
    }

    private List<CommandUse> stopped() {
        return stoppedJobs.get().stream().map(CommandUse::ofStoppedJob).toList();
    }

    private static List<CommandUse> jobs(List<CommandUse> commands) {
        return commands.stream().filter(CommandUse::isRunningJob).toList();
    }

    private Map<String, Use> uses(List<String> keys, List<CommandUse> current, List<CommandUse> stopped) {
        NavigableMap<String, Use> uses = new TreeMap<>();
        Use unlisted = table.isComplete() ? Use.NONE : Use.UNKNOWN;
        keys.forEach(key -> uses.put(key, unlisted));
        List<CommandUse> jobs = jobs(current);
        Predicate<Interest> counts =
                read -> Stream.concat(jobs.stream(), stopped.stream()).noneMatch(job -> job.replaces(read));
        open.stream()
                .flatMap(read -> read.interests.get().stream())
                .distinct()
                .filter(counts)
                .forEach(each -> raise(uses, each, Use.WATCH));
        current.stream()
                .filter(use -> use.isOpen() && !use.isRunningJob())
                .flatMap(use -> use.interests().stream())
                .distinct()
                .forEach(each -> raise(uses, each, Use.COMMAND));
        jobs.forEach(job -> job.affected(keys).forEach(key -> uses.put(key, Use.COMMAND)));
        table.rows().stream()
                .filter(row -> counts.test(row.interest()))
                .forEach(row -> raise(uses, row.interest(), row.useInRollouts()));
        return uses;
    }

    private static void raise(NavigableMap<String, Use> uses, Interest interest, Use use) {
        for (Map.Entry<String, Use> each : uses.tailMap(interest.key()).entrySet()) {
            if (!interest.overlaps(each.getKey(), false)) {
                return;
            }
            if (use.compareTo(each.getValue()) > 0 && !interest.ignores(each.getKey())) {
                each.setValue(use);
            }
        }
    }

    /// A row that is wider than the rights stays, because it also protects the keys of others.
    ForgetCodec.Result forget(ForgetCodec.Order order) {
        Predicate<Interest> matches =
                each -> each.client().equals(order.client()) && each.overlaps(order.key(), order.isPrefix());
        if (open.stream().flatMap(read -> read.interests.get().stream()).anyMatch(matches)) {
            return ForgetCodec.Result.WATCHING;
        } else if (table.rows().stream()
                .map(UsageTable.Row::interest)
                .filter(matches)
                .anyMatch(each -> !each.key().startsWith(order.writable()))) {
            return ForgetCodec.Result.DENIED;
        }
        return table.forget(matches) ? ForgetCodec.Result.FORGOTTEN : ForgetCodec.Result.NO_READS;
    }

    KeyUsage.Host clients(UsageCodec.ClientsQuestion question, ShownKeys shown) {
        List<KeyUsage.Client> clients =
                new ClientList(question, shown, table.now()).build(table.rows(), open, commands.get(), stopped());
        KeyUsage.HostState state = table.isComplete() ? KeyUsage.HostState.COMPLETE : KeyUsage.HostState.INCOMPLETE;
        return KeyResults.host("", state, clients, false);
    }
}
