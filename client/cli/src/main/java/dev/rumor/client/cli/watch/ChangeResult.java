package dev.rumor.client.cli.watch;

import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// The result of an attempt to apply a change on this host.
///
/// @param detail the reason, or the parts that an applied change omits
@NullMarked
record ChangeResult(Kind kind, String detail, RevertRepair.Outcome revert) {

    enum Kind {
        OK("ok"),
        FAILED("failed: "),
        /// The change was not applied, because it has failed on other hosts.
        HALTED("halted: ");

        /// Begins the published form, so it must not change.
        final String prefix;

        Kind(String prefix) {
            this.prefix = prefix;
        }
    }

    /// The change is applied, and omits nothing.
    static final ChangeResult OK = new ChangeResult(Kind.OK, "", RevertRepair.Outcome.NONE);

    static ChangeResult failed(String reason, RevertRepair.Outcome revert) {
        return new ChangeResult(Kind.FAILED, reason, revert);
    }

    static ChangeResult halted(String reason, RevertRepair.Outcome revert) {
        return new ChangeResult(Kind.HALTED, reason, revert);
    }

    /// Adds omitted parts to an applied change.
    ChangeResult without(int count, String one, String many) {
        return count == 0
                ? this
                : new ChangeResult(kind, detail + ", without " + count + " " + (count == 1 ? one : many), revert);
    }

    boolean isOk() {
        return kind == Kind.OK;
    }

    boolean isFailed() {
        return kind == Kind.FAILED;
    }

    boolean isHalted() {
        return kind == Kind.HALTED;
    }

    /// The detail, followed by what has happened to the reverted files.
    String explanation() {
        return detail + revert.suffix;
    }

    /// For the log, and the form in which [HostResults] publishes a result for users and for other hosts.
    String text() {
        return kind.prefix + explanation();
    }

    /// The inverse of [#text]. Empty if a client has written another value.
    static Optional<ChangeResult> parse(String text) {
        RevertRepair.Outcome revert = Stream.of(RevertRepair.Outcome.values())
                .filter(each -> each != RevertRepair.Outcome.NONE && text.endsWith(each.suffix))
                .findAny()
                .orElse(RevertRepair.Outcome.NONE);
        String rest = text.substring(0, text.length() - revert.suffix.length());
        return Stream.of(Kind.values())
                .filter(kind -> rest.startsWith(kind.prefix))
                .findAny()
                .map(kind -> new ChangeResult(kind, rest.substring(kind.prefix.length()), revert));
    }
}
