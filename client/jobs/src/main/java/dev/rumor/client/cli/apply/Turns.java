package dev.rumor.client.cli.apply;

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
final class Turns {
    private final Set<String> busyCommands = new HashSet<>();
    private final List<Turn> waiting = new ArrayList<>();

    Turn of(Job.Commands commands) {
        return new Turn(Stream.concat(commands.check().stream(), commands.reload().stream())
                .map(String::strip)
                .collect(Collectors.toSet()));
    }

    /// The right of one job to change its files and to run its commands.
    final class Turn {
        private final Set<String> commands;
        private boolean isTaken;

        private Turn(Set<String> commands) {
            this.commands = commands;
        }

        void take() throws InterruptedException {
            synchronized (Turns.this) {
                waiting.add(this);
                try {
                    while (!isNext()) {
                        Turns.this.wait();
                    }
                    busyCommands.addAll(commands);
                    isTaken = true;
                } finally {
                    waiting.remove(this);
                    Turns.this.notifyAll();
                }
            }
        }

        /// An earlier job comes first only if it can run now. So a hanging command delays no job that lacks it.
        private boolean isNext() {
            return isFree()
                    && waiting.subList(0, waiting.indexOf(this)).stream()
                            .filter(Turn::isFree)
                            .allMatch(earlier -> Collections.disjoint(earlier.commands, commands));
        }

        private boolean isFree() {
            return Collections.disjoint(busyCommands, commands);
        }

        /// Does nothing unless the turn is taken.
        void release() {
            synchronized (Turns.this) {
                if (isTaken) {
                    isTaken = false;
                    busyCommands.removeAll(commands);
                    Turns.this.notifyAll();
                }
            }
        }
    }
}
