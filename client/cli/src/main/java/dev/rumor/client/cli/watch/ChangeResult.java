package dev.rumor.client.cli.watch;

import org.jspecify.annotations.NullMarked;

/// The result of an attempt to apply a change on this host.
///
/// @param detail the reason, or the parts that an applied change omits
@NullMarked
record ChangeResult(Kind kind, String detail) {

    enum Kind {
        OK("ok"),
        FAILED("failed: "),
        /// The change was not applied, because it has failed on other hosts.
        HALTED("halted: ");

        /// Other hosts read this text in [HostResults], so it must not change.
        final String prefix;

        Kind(String prefix) {
            this.prefix = prefix;
        }
    }

    /// The change is applied, and omits nothing.
    static final ChangeResult OK = new ChangeResult(Kind.OK, "");

    static ChangeResult failed(String reason) {
        return new ChangeResult(Kind.FAILED, reason);
    }

    static ChangeResult halted(String reason) {
        return new ChangeResult(Kind.HALTED, reason);
    }

    /// Adds omitted parts to an applied change.
    ChangeResult without(int count, String one, String many) {
        return count == 0
                ? this
                : new ChangeResult(kind, detail + ", without " + count + " " + (count == 1 ? one : many));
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

    /// For the log and for [HostResults#publish].
    String text() {
        return kind.prefix + detail;
    }
}
