package dev.rumor.simulation.leases;

import static dev.rumor.simulation.leases.LeaseCluster.SECOND;

import dev.rumor.protocol.leases.ProcessLease;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The processes that a [Daemon] counts, and its grants to them.
final class Sessions {

    private static final long RESTART_NANOS = 30 * SECOND;
    private static final long CATCH_UP_NANOS = 2 * SECOND;

    /// @param program null for the unknown processes of an adopted entry
    record Saved(@Nullable Program program, Kind kind) {}

    /// @param hash of the entry, if it was confirmed when the request arrived; otherwise 0
    private record Request(long sentNanos, long arrivedNanos, BitSet records, long hash) {}

    private final class Session {
        final Saved process;
        final ProcessLease lease;
        final long countsUntil;
        BitSet acknowledged = new BitSet();

        @Nullable
        Stream stream;

        Session(Saved process, boolean mayBeHeld) {
            this.process = process;
            this.lease = new ProcessLease(now(), mayBeHeld);
            this.countsUntil = now() + (mayBeHeld && process.program != null ? RESTART_NANOS : 0);
        }

        boolean counts() {
            return lease.isHeld(now())
                    || (process.kind == Kind.CACHE ? !lease.hasLapsed(now()) : stream != null || now() < countsUntil);
        }
    }

    /// The connection of a process.
    final class Stream {
        private final Program program;
        private @Nullable Session session;
        private @Nullable Request request;
        private @Nullable BitSet sent;
        private boolean isOpen = true;

        private Stream(Program program) {
            this.program = program;
        }

        boolean isOpen() {
            return isOpen && daemon.isRunning();
        }

        /// Sends a message of the process to the daemon.
        void send(long nanos, Runnable message) {
            daemon.loop.after(nanos, message);
        }

        private void open() {
            if (daemon.isStopping() || !daemon.isReady()) {
                close();
                return;
            }
            Session own = all.stream()
                    .filter(each -> each.process.program == program)
                    .findAny()
                    .orElseGet(() -> add(new Saved(program, program.kind), false));
            own.stream = this;
            own.acknowledged = new BitSet();
            session = own;
            deliver();
            daemon.publish();
        }

        private void deliver() {
            BitSet records = daemon.registry.records();
            if (records != sent) {
                sent = records;
                program.post(() -> program.received(this, records));
            }
        }

        void renew(long sentNanos) {
            if (isOpen) {
                request = new Request(sentNanos, now(), daemon.registry.records(), daemon.grantedHash(program.kind));
                answer();
            }
        }

        void acknowledge(BitSet records) {
            if (isOpen && session != null) {
                session.acknowledged = records;
                answer();
                daemon.progressed();
            }
        }

        private void answer() {
            Request open = request;
            if (open == null || session == null || !LeaseChecker.hasAll(session.acknowledged, open.records)) {
                return;
            }
            request = null;
            if (now() - open.arrivedNanos <= CATCH_UP_NANOS) {
                boolean isGranted = open.hash != 0 && open.hash == daemon.grantedHash(program.kind);
                session.lease.renew(open.arrivedNanos, isGranted);
                if (isGranted) {
                    daemon.cluster.checker.granted(daemon);
                    program.post(() -> program.granted(this, open.sentNanos));
                }
            }
        }

        void release() {
            if (session != null && (session.stream == this || session.stream == null)) {
                session.lease.release(now());
                close();
                review();
            }
        }

        void close() {
            if (session != null && session.stream == this) {
                session.stream = null;
            }
            if (isOpen) {
                isOpen = false;
                program.streamEnded();
            }
        }
    }

    private final Daemon daemon;
    private final List<Session> all = new ArrayList<>();

    /// The file in the data directory.
    private final List<Saved> saved;

    Sessions(Daemon daemon, List<Saved> saved) {
        this.daemon = daemon;
        this.saved = saved;
        saved.forEach(each -> all.add(new Session(each, true)));
    }

    private long now() {
        return daemon.cluster.now();
    }

    Stream connect(Program program) {
        Stream stream = new Stream(program);
        daemon.loop.post(stream::open);
        return stream;
    }

    private Session add(Saved process, boolean mayBeHeld) {
        all.add(new Session(process, mayBeHeld));
        saved.add(process);
        return all.getLast();
    }

    /// An earlier daemon with another directory has written this entry.
    void adopt(Kind kind) {
        add(new Saved(null, kind), true);
    }

    /// Forgets the processes that no longer count.
    void review() {
        for (Session each : List.copyOf(all)) {
            if (!each.counts()) {
                all.remove(each);
                saved.remove(each.process);
                if (each.stream != null) {
                    each.stream.close();
                }
                daemon.progressed();
            }
        }
    }

    private List<Stream> streams() {
        List<Stream> streams = new ArrayList<>();
        for (Session each : all) {
            if (each.stream != null) {
                streams.add(each.stream);
            }
        }
        return streams;
    }

    void deliver() {
        streams().forEach(Stream::deliver);
    }

    void closeAll() {
        streams().forEach(Stream::close);
    }

    void askCachesForWord() {
        streams().stream()
                .filter(each -> each.program.kind == Kind.CACHE)
                .forEach(each -> each.program.post(each.program::giveWord));
    }

    boolean has(Kind kind) {
        return all.stream().anyMatch(each -> each.process.kind == kind);
    }

    boolean holdsLease(Kind kind) {
        return all.stream().anyMatch(each -> each.process.kind == kind && each.lease.isHeld(now()));
    }

    boolean haveHandled(Kind kind, int wait) {
        return all.stream()
                .allMatch(each -> each.process.kind != kind || !each.counts() || each.acknowledged.get(wait));
    }
}
