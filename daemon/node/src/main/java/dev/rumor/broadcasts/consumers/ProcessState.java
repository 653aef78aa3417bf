package dev.rumor.broadcasts.consumers;

import dev.rumor.client.consumers.ClientProcess;
import dev.rumor.client.consumers.ClientProcess.Lease;
import dev.rumor.client.text.Quantity;
import dev.rumor.protocol.leases.ProcessLease;
import dev.rumor.wire.entries.SavedProcess;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;
import java.util.function.LongSupplier;

/// Whether the process of a consumer or a job may still be running. Its silence advances only with [#tick], so it does
/// not grow while the node is down or not ready. Its lease follows the clock.
public final class ProcessState {

    /// A program that has closed its connection can connect again within this time.
    static final int CLOSE_SECONDS = 2;

    /// The same, if the node has ended the connection. A connected process without a lease signals at least this often.
    static final int RETURN_SECONDS = 30;

    /// The program of a sidecar runs on, and a supervisor can pause for minutes before it restarts the sidecar.
    static final int CRASH_SECONDS = 600;

    /// A process that uses leases asks for one every two seconds.
    private static final int SILENCE_SECONDS = 3;

    private enum Phase {
        /// The node is still creating its consumer.
        STARTING,
        CONNECTED,
        /// The node has ended the connection, or has restarted.
        LOST,
        CLOSED,
        /// A sidecar has closed its connection without announcing its end.
        CRASHED
    }

    private final long id;
    private final String place;
    private final long pid;
    private final LongSupplier nanos;
    private final ProcessLease lease;
    private Lease kind;
    private Phase phase = Phase.STARTING;

    /// Empty if the process runs on this host, or has not connected since the start of the node.
    private String address = "";

    /// Since the last sign of life, or since the end of the connection.
    private int seconds;

    private boolean isEnding;
    private boolean isRefused;

    /// Whether it is a temporary sidecar without a successor. Such a one can have crashed while the node had lost it.
    private boolean mayHaveCrashed;

    /// The process has not connected yet.
    public ProcessState(ClientProcess process, LongSupplier nanos) {
        this.id = process.id();
        this.place = process.place();
        this.pid = process.pid();
        this.kind = process.lease();
        this.mayHaveCrashed = process.isTemporary() && !place.isEmpty();
        this.nanos = nanos;
        this.lease = new ProcessLease(nanos.getAsLong(), false);
    }

    public ProcessState(SavedProcess saved, boolean isTemporary, LongSupplier nanos) {
        this.id = saved.id();
        this.place = saved.place();
        this.pid = saved.pid();
        this.kind = saved.lease();
        this.mayHaveCrashed = isTemporary && !place.isEmpty();
        this.nanos = nanos;
        this.phase = switch (saved.phase()) {
            case "connected", "lost" -> Phase.LOST;
            case "crashed" -> Phase.CRASHED;
            default -> Phase.CLOSED;
        };
        this.seconds = saved.seconds();
        this.lease = new ProcessLease(nanos.getAsLong(), saved.mayHoldLease());
    }

    /// A program needs all its time again after a restart of the node, unless it was gone before.
    public SavedProcess save() {
        Phase saved = !mayRun() ? Phase.CLOSED : phase == Phase.CLOSED || phase == Phase.STARTING ? Phase.LOST : phase;
        return new SavedProcess(
                id, place, saved.name().toLowerCase(Locale.ROOT), phase == Phase.CRASHED ? seconds : 0, pid, kind);
    }

    /// How the processes of one entry use leases together. They are a cache only if each is one.
    public static Lease leaseOf(Collection<ProcessState> all) {
        return Lease.of(
                all.stream().anyMatch(each -> each.kind != Lease.NONE),
                !all.isEmpty() && all.stream().allMatch(ProcessState::isCache));
    }

    public long id() {
        return id;
    }

    /// Empty unless it is a sidecar.
    public String place() {
        return place;
    }

    // --- events

    /// A process cannot take back a lease by connecting as another kind.
    public void connected(ClientProcess process, String from) {
        if (phase == Phase.STARTING) {
            lease.renew(nanos.getAsLong(), false);
        }
        kind = process.lease() == Lease.NONE && holdsLease() ? Lease.SHOWN : process.lease();
        address = from;
        phase = Phase.CONNECTED;
        seconds = 0;
        isRefused = false;
        mayHaveCrashed = process.isTemporary() && !place.isEmpty();
    }

    /// Another process of the same consumer or job has begun.
    public void joinedBy(ClientProcess other) {
        mayHaveCrashed &= !precedes(other);
    }

    public void heard() {
        seconds = phase == Phase.CONNECTED || phase == Phase.LOST ? 0 : seconds;
    }

    /// The process has called with credentials that the node does not accept.
    public void refused() {
        if (phase != Phase.CONNECTED && phase != Phase.STARTING && !isEnding) {
            phase = Phase.LOST;
            seconds = 0;
            isRefused = true;
        }
    }

    public void disconnected(boolean isByProgram) {
        phase = isEnding || isByProgram && place.isEmpty() ? Phase.CLOSED : isByProgram ? Phase.CRASHED : Phase.LOST;
        seconds = 0;
    }

    /// The process has announced its end. A sidecar can still finish its command.
    public void ending() {
        isEnding = true;
        lease.release(nanos.getAsLong());
        if (phase != Phase.CONNECTED || place.isEmpty()) {
            disconnected(true);
        }
    }

    public void withdrawEnd() {
        isEnding = false;
    }

    /// See [ProcessLease#renew]. Returns false if it is too late, because a wait can have left the process out.
    public boolean renew(long askedNanos, boolean isGranted) {
        boolean isInTime = isConnected() && !isEnding && !hasEnded() && kind != Lease.NONE;
        if (isInTime) {
            lease.renew(askedNanos, isGranted);
        }
        return isInTime;
    }

    /// Call this each second while the node is ready.
    public void tick() {
        seconds = Math.min(seconds + 1, Integer.MAX_VALUE - 1);
    }

    // --- states

    public boolean isConnected() {
        return phase == Phase.CONNECTED;
    }

    public boolean isCache() {
        return kind == Lease.ENFORCED;
    }

    public boolean usesLeases() {
        return kind != Lease.NONE;
    }

    public boolean holdsLease() {
        return lease.isHeld(nanos.getAsLong());
    }

    public boolean isEnding() {
        return isEnding || phase == Phase.CLOSED;
    }

    public boolean hasCrashed() {
        return phase == Phase.CRASHED;
    }

    public boolean mayRun() {
        return !hasEnded() && (phase != Phase.CLOSED || holdsLease());
    }

    /// Whether a temporary consumer or job of this process ends now. Silence ends only a cache, because any other
    /// program can use old data when it continues. The first tick can follow an event at once.
    public boolean hasEnded() {
        if (holdsLease() || phase == Phase.STARTING) {
            return false;
        }
        return isCache() && lease.hasLapsed(nanos.getAsLong())
                || switch (phase) {
                    case STARTING, CONNECTED -> false;
                    case LOST -> seconds > (mayHaveCrashed ? CRASH_SECONDS : RETURN_SECONDS);
                    case CLOSED -> isEnding || seconds > CLOSE_SECONDS;
                    case CRASHED -> seconds > CRASH_SECONDS;
                };
    }

    /// Whether a new sidecar can be the successor of this one.
    public boolean precedes(ClientProcess other) {
        return !place.isEmpty() && place.equals(other.place()) && !isConnected() && mayRun();
    }

    /// Whether a new sidecar can act for the program of this one, although it has other arguments.
    public boolean mayPrecede(ClientProcess other) {
        return !place.isEmpty() && host(place).equals(host(other.place())) && !isConnected() && mayRun();
    }

    private static String host(String place) {
        return place.split("/", 2)[0];
    }

    // --- for operators

    /// For example "process 4711 at 10.0.0.5"; empty if the process has not stated its id.
    public Optional<String> label() {
        return Optional.of("process " + Long.toUnsignedString(pid) + (address.isEmpty() ? "" : " at " + address))
                .filter(_ -> pid != 0);
    }

    /// Why the node cannot know what this process does; empty if it is in contact.
    public Optional<String> doubt() {
        String name = label().orElse("a process" + (address.isEmpty() ? "" : " at " + address));
        if (isRefused && phase == Phase.LOST) {
            return Optional.of(name + " calls with credentials that are refused");
        }
        boolean isSilent = isConnected() && seconds > (usesLeases() ? SILENCE_SECONDS : RETURN_SECONDS);
        return Optional.of(name + " has been silent for " + Quantity.format(Duration.ofSeconds(seconds)))
                .filter(_ -> isSilent);
    }

    /// The doubt about the process that has been silent for longest.
    public static Optional<String> doubtOf(Collection<ProcessState> all) {
        return all.stream()
                .sorted(Comparator.comparingInt(each -> -each.seconds))
                .flatMap(each -> each.doubt().stream())
                .findFirst();
    }
}
