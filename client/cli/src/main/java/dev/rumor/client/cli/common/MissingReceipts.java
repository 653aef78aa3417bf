package dev.rumor.client.cli.common;

import dev.rumor.client.Acknowledgement;
import dev.rumor.client.Wait;
import dev.rumor.client.text.Quantity;
import java.util.Set;
import java.util.TreeSet;

/// The number of records that too few members stored in time, and the members that lack any of these records.
public final class MissingReceipts {
    private final Wait wait;
    private final Set<String> missing = new TreeSet<>();
    private int active = Wait.MAX_MEMBERS;
    private long records;

    public MissingReceipts(Wait wait) {
        this.wait = wait;
    }

    public void add(Acknowledgement acknowledgement) {
        if (!acknowledgement.reached()) {
            records += acknowledgement.count();
            acknowledgement.receipts().ifPresent(receipts -> active = receipts.active());
            missing.addAll(acknowledgement.missing());
        }
    }

    /// Reports the members that have not stored a record in time.
    ///
    /// @return the exit code
    public static int report(Acknowledgement result, Wait wait, Stdio stdio) {
        MissingReceipts missing = new MissingReceipts(wait);
        missing.add(result);
        if (missing.isEmpty()) {
            return ExitCode.DONE.number();
        }
        stdio.printError(missing.message());
        return ExitCode.TIMED_OUT.number();
    }

    public boolean isEmpty() {
        return records == 0;
    }

    public String message() {
        return (records == 1 ? "" : Quantity.records(records) + " ") + "not stored by " + quorum() + " within "
                + Quantity.format(wait.within()) + reason();
    }

    private String quorum() {
        return switch (wait.quorum()) {
            case LOCAL -> "this node";
            case COUNT -> wait.members() + " active members";
            case MAJORITY -> "a majority of the active members";
            case ALL -> "all active members";
        };
    }

    private String reason() {
        if (wait.members() > active) {
            return ": only " + active + " members are active";
        }
        return missing.isEmpty() ? "" : ": missing at " + String.join(", ", missing);
    }
}
