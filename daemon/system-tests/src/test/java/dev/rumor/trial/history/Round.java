package dev.rumor.trial.history;

import dev.rumor.client.Wait.Quorum;
import dev.rumor.trial.history.Operation.Killed;
import dev.rumor.trial.history.Operation.Outcome;
import dev.rumor.trial.history.Operation.Read;
import dev.rumor.trial.history.Operation.Reconnected;
import dev.rumor.trial.history.Operation.Wiped;
import dev.rumor.trial.history.Operation.Write;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The operations between two moments at which all daemons had the same map, and the promises that follow from
/// them. A round wipes at most one directory.
final class Round {

    /// `--wait all` does not wait for a joining member that has been unreachable for this time.
    private static final Duration ABSENT_AFTER = Duration.ofSeconds(15);

    private final List<Operation> operations;
    private final Map<String, List<Write>> writes;
    private final Optional<Wiped> wipe;
    private final Instant isolationEnd;

    Round(List<Operation> operations) {
        this.operations = operations;
        writes = all(Write.class).collect(Collectors.groupingBy(Write::key));
        wipe = all(Wiped.class).findFirst();
        isolationEnd =
                all(Reconnected.class).map(Reconnected::start).findFirst().orElse(Instant.MAX);
    }

    <T extends Operation> Stream<T> all(Class<T> type) {
        return operations.stream().filter(type::isInstance).map(type::cast);
    }

    Stream<String> writtenKeys() {
        return writes.keySet().stream();
    }

    Stream<Write> writes(String key) {
        return writes.getOrDefault(key, List.of()).stream();
    }

    /// Whether the write must survive: it was acknowledged, and the wiped disk did not have the only copy.
    boolean isDurable(Write write) {
        boolean isOnWipedDisk = wipeOf(write.daemon())
                .filter(time -> write.start().isBefore(time))
                .isPresent();
        boolean isReplicated = write.outcome() == Outcome.CONFIRMED && write.quorum() != Quorum.LOCAL;
        return write.isAcknowledged() && (!isOnWipedDisk || isReplicated || wasReadElsewhere(write));
    }

    /// A daemon that was killed after the read may have had the value only in memory.
    private boolean wasReadElsewhere(Write write) {
        return write.value() != null
                && all(Read.class)
                        .filter(read -> write.value().equals(read.values().get(write.key())))
                        .anyMatch(read -> !read.daemon().equals(write.daemon()) && !wasKilledAfter(read));
    }

    private boolean wasKilledAfter(Read read) {
        return all(Killed.class)
                .anyMatch(kill ->
                        kill.daemon().equals(read.daemon()) && kill.start().isAfter(read.start()));
    }

    /// Whether `--wait all` has promised that this read sees the write or a later one.
    boolean isPromised(Write write, Read read) {
        return write.quorum() == Quorum.ALL
                && write.outcome() == Outcome.CONFIRMED
                && !write.end().isAfter(read.start())
                && wipeOf(read.daemon())
                        .filter(time -> mayOmitNewDirectory(write, time))
                        .isEmpty();
    }

    /// The old directory can have confirmed a write that began before the wipe. The new one can be joining and
    /// absent.
    private static boolean mayOmitNewDirectory(Write write, Instant wiped) {
        return write.start().isBefore(wiped) && write.end().isAfter(wiped)
                || write.end().isAfter(wiped.plus(ABSENT_AFTER));
    }

    /// Whether the daemon was wiped, and cannot have reached another daemon before it answered.
    boolean isWithoutCluster(Read read) {
        return wipeOf(read.daemon()).filter(read.start()::isAfter).isPresent()
                && read.end().isBefore(isolationEnd);
    }

    /// Whether the wiped daemon knows that the key is absent, because it has removed the key itself.
    boolean hasRemovedKey(Read read) {
        Instant wiped = wipeOf(read.daemon()).orElseThrow();
        return writes(read.key())
                .filter(write -> write.daemon().equals(read.daemon()) && write.outcome() != Outcome.REFUSED)
                .anyMatch(write -> write.removesKey()
                        && write.end().isAfter(wiped)
                        && write.start().isBefore(read.end()));
    }

    private Optional<Instant> wipeOf(String daemon) {
        return wipe.filter(each -> each.daemon().equals(daemon)).map(Wiped::start);
    }
}
