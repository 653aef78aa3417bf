package dev.rumor.client;

import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// The clients that use a key or a prefix, on all members. Names of clients and texts of commands come from other
/// programs, and can contain any character.
///
/// @param hosts all members, also those without clients, sorted by name
@NullMarked
public record KeyUsage(String key, boolean isPrefix, List<Host> hosts) {
    public KeyUsage {
        hosts = List.copyOf(hosts);
    }

    /// Whether there can be no other clients than the listed ones.
    public boolean isComplete() {
        return hosts.stream().allMatch(host -> host.state() == HostState.COMPLETE && !host.isTruncated());
    }

    /// @param clients failed commands first, then the strongest kinds
    /// @param isTruncated whether the member has more clients than fit into its answer
    public record Host(String name, HostState state, List<Client> clients, boolean isTruncated) {
        public Host {
            clients = List.copyOf(clients);
        }
    }

    /// Only [#COMPLETE] proves that a member has no further clients.
    public enum HostState {
        COMPLETE(""),
        INCOMPLETE("the member has not noted all reads of the last 30 days"),
        SILENT("the member has not answered"),
        ABSENT("the member is absent");

        private final String reason;

        HostState(String reason) {
            this.reason = reason;
        }

        /// Why clients can be missing; empty for [#COMPLETE].
        public String reason() {
            return reason;
        }

        public String label() {
            return labelOf(this);
        }
    }

    /// One use of a key or a prefix.
    ///
    /// @param name the name of the token or certificate, otherwise the name that the client states
    /// @param key the key or prefix that the client reads, which can be wider than that of the question
    /// @param write the id of the write that the client has received, for a prefix the newest one. Empty if there
    ///     was no value, or if the member does not know it
    /// @param command present for [Kind#COMMAND], and for an hour after a watcher has ended with a failure
    public record Client(
            String name,
            String key,
            boolean isPrefix,
            Kind kind,
            Instant lastRead,
            String write,
            Received received,
            Optional<Command> command) {}

    public enum Kind {
        /// A read within 30 days, or a watcher that has ended.
        READ,
        /// Repeated reads, the last one within ten minutes.
        POLL,
        /// An open watcher or blocked query.
        WATCH,
        /// An open watcher with a command.
        COMMAND;

        public String label() {
            return labelOf(this);
        }
    }

    /// Compares the values of a client with those that its member shows now.
    public enum Received {
        CURRENT,
        /// The client has the current values, and a rollout has staged at least one of them.
        STAGED,
        OUTDATED,
        UNKNOWN;

        public String label() {
            return labelOf(this);
        }
    }

    /// The command of a watcher.
    ///
    /// @param reason why the command has failed. A failure with staged values stays here for an hour, also if the
    ///     command has applied the stable values again
    /// @param output the last lines of a failed command; empty if they are hidden
    /// @param isOutputHidden whether there is output that the asking client may not see
    public record Command(String program, CommandState state, String reason, String output, boolean isOutputHidden) {}

    public enum CommandState {
        APPLIED,
        PENDING,
        FAILED;

        public String label() {
            return labelOf(this);
        }
    }

    private static String labelOf(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }
}
