package dev.rumor.consumers;

import dev.rumor.wire.entries.Lifespan;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/// The processes of a temporary consumer or job of which a node has only the entry, because it has lost its files or
/// has none. They count until they have connected, or have been silent for the usual time.
public final class AwaitedProcesses {

    public static final String DESCRIPTION = "stopped: not connected since the restart of its daemon";

    /// Stands for any processes, because a daemon that has crashed has not listed them.
    private static final long UNKNOWN = 0;

    private final Set<Long> ids = new TreeSet<>();
    private int seconds;

    public void await(Lifespan lifespan) {
        ids.addAll(lifespan.processes().isEmpty() ? List.of(UNKNOWN) : lifespan.processes());
    }

    public void connected(long process) {
        ids.remove(process);
    }

    /// Returns whether the time is over now.
    public boolean tick() {
        if (ids.isEmpty() || ++seconds <= ProcessState.SILENCE_SECONDS) {
            return false;
        }
        ids.clear();
        return true;
    }

    public boolean isEmpty() {
        return ids.isEmpty();
    }

    public Stream<Long> ids() {
        return ids.stream();
    }
}
