package dev.rumor.client;

import dev.rumor.client.internal.Contents;
import dev.rumor.client.internal.WrappedResult;
import dev.rumor.client.wire.Labels;
import dev.rumor.proto.client.v2.UsageReply;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// The clients that use a key or a prefix, on all members. Names of clients and texts of commands come from other
/// programs, and can contain any character.
@NullMarked
public final class KeyUsage extends WrappedResult<Contents.OfKeyUsage> {

    KeyUsage(Contents.OfKeyUsage content) {
        super(content);
    }

    public String key() {
        return content.key();
    }

    public boolean isPrefix() {
        return content.isPrefix();
    }

    /// All members, also those without clients, sorted by name.
    public List<Host> hosts() {
        return content.hosts();
    }

    /// Whether there can be no other clients than the listed ones.
    public boolean isComplete() {
        return content.hosts().stream().allMatch(host -> host.state() == HostState.COMPLETE && !host.isTruncated());
    }

    public static final class Host extends WrappedResult<UsageReply.Host> {

        Host(UsageReply.Host content) {
            super(content);
        }

        public String name() {
            return content.getName();
        }

        public HostState state() {
            return Labels.parse(content.getState(), HostState.INCOMPLETE);
        }

        /// Failed commands first, then the strongest kinds.
        public List<Client> clients() {
            return content.getClientsList().stream().map(Client::new).toList();
        }

        /// Whether the member has more clients than fit into its answer.
        public boolean isTruncated() {
            return content.getTruncated();
        }
    }

    /// Only [#COMPLETE] proves that a member has no further clients.
    public enum HostState implements Labelled {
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
    }

    /// One use of a key or a prefix.
    public static final class Client extends WrappedResult<UsageReply.Client> {

        Client(UsageReply.Client content) {
            super(content);
        }

        /// The name of the token or certificate, otherwise the name that the client states.
        public String name() {
            return content.getName();
        }

        /// The key or prefix that the client reads, which can be wider than that of the question.
        public String key() {
            return content.getKey();
        }

        public boolean isPrefix() {
            return content.getPrefix();
        }

        public Kind kind() {
            return Labels.parse(content.getKind(), Kind.READ);
        }

        public Instant lastRead() {
            return Instant.ofEpochMilli(content.getLastReadMs());
        }

        /// The id of the write that the client has received, for a prefix the newest one. Empty if there was no value,
        /// or if the member does not know it.
        public String write() {
            return content.getWrite();
        }

        public Received received() {
            return Labels.parse(content.getReceived(), Received.UNKNOWN);
        }

        /// Present for [Kind#COMMAND], and for an hour after a watcher has ended with a failure.
        public Optional<Command> command() {
            return content.hasCommand() ? Optional.of(new Command(content.getCommand())) : Optional.empty();
        }
    }

    public enum Kind implements Labelled {
        /// A read within 30 days, or a watcher that has ended.
        READ,
        /// Repeated reads, the last one within ten minutes.
        POLL,
        /// An open watcher or blocked query.
        WATCH,
        /// An open watcher with a command.
        COMMAND
    }

    /// Compares the values of a client with those that its member shows now.
    public enum Received implements Labelled {
        CURRENT,
        /// The client has the current values, and a rollout has staged at least one of them.
        STAGED,
        OUTDATED,
        UNKNOWN
    }

    /// The command of a watcher.
    public static final class Command extends WrappedResult<UsageReply.Command> {

        Command(UsageReply.Command content) {
            super(content);
        }

        public String program() {
            return content.getProgram();
        }

        public CommandState state() {
            return Labels.parse(content.getState(), CommandState.PENDING);
        }

        /// Why the command has failed. A failure with staged values stays here for an hour, also if the command has
        /// applied the stable values again. It then appears only in the usage of their keys.
        public String reason() {
            return content.getReason();
        }

        /// The last lines of a failed command; empty if they are hidden.
        public String output() {
            return content.getOutput();
        }

        /// Whether there is output that the asking client may not see.
        public boolean isOutputHidden() {
            return content.getOutputHidden();
        }
    }

    public enum CommandState implements Labelled {
        APPLIED,
        PENDING,
        FAILED
    }
}
