package dev.rumor.maelstrom;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/// A workload of Maelstrom.
public enum Workload {
    ECHO,
    UNIQUE_IDS,
    BROADCAST,
    G_SET,
    G_COUNTER,
    PN_COUNTER,
    TXN_RW_REGISTER,
    KAFKA;

    /// The name that Maelstrom uses, for example `pn-counter`.
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /// Finds the workload in the command line of Maelstrom, for example `maelstrom test -w g-set ...`.
    public static Optional<Workload> requestedBy(String... commandLine) {
        for (int k = 1; k < commandLine.length && !commandLine[k - 1].equals("--"); k++) {
            if (commandLine[k - 1].equals("-w") || commandLine[k - 1].equals("--workload")) {
                String name = commandLine[k];
                return Arrays.stream(values())
                        .filter(each -> each.toString().equals(name))
                        .findFirst();
            }
        }
        return Optional.empty();
    }
}
