package dev.rumor.client.jobs;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// Lets the jobs of one program change their files one after the other. Otherwise, the reload of one job could load a
/// file that the check of another job is about to refuse. Jobs belong to one program if they share their `check` or
/// their `reload`.
@NullMarked
final class ProgramLocks {
    private final Set<String> busyCommands = new HashSet<>();
    private final List<Lock> waiting = new ArrayList<>();

    Lock of(Job.Commands commands) {
        return new Lock(Stream.concat(commands.check().stream(), commands.reload().stream())
                .map(String::strip)
                .collect(Collectors.toSet()));
    }

    /// The right of one job to change its files and to run its commands.
    final class Lock {
        private final Set<String> commands;
        private boolean isTaken;

        private Lock(Set<String> commands) {
            this.commands = commands;
        }

        void take() throws InterruptedException {
            synchronized (ProgramLocks.this) {
                waiting.add(this);
                try {
                    while (!isNext()) {
                        ProgramLocks.this.wait();
                    }
                    busyCommands.addAll(commands);
                    isTaken = true;
                } finally {
                    waiting.remove(this);
                    ProgramLocks.this.notifyAll();
                }
            }
        }

        /// An earlier job comes first only if it can run now. So a hanging command delays no job that lacks it.
        private boolean isNext() {
            return isFree()
                    && waiting.subList(0, waiting.indexOf(this)).stream()
                            .filter(Lock::isFree)
                            .allMatch(earlier -> Collections.disjoint(earlier.commands, commands));
        }

        private boolean isFree() {
            return Collections.disjoint(busyCommands, commands);
        }

        /// Does nothing unless the lock is taken.
        void release() {
            synchronized (ProgramLocks.this) {
                if (isTaken) {
                    isTaken = false;
                    busyCommands.removeAll(commands);
                    ProgramLocks.this.notifyAll();
                }
            }
        }
    }
}
