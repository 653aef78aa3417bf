package dev.rumor.client.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.rumor.client.Acknowledgement;
import dev.rumor.client.ErrorCode;
import dev.rumor.client.KeyChange;
import dev.rumor.client.RumorException;
import dev.rumor.client.Status;
import dev.rumor.client.Wait;
import dev.rumor.client.cli.common.Progress;
import dev.rumor.client.cli.common.Stdio;
import dev.rumor.client.cli.formats.InputKey;
import dev.rumor.client.cli.formats.KeyWording;
import dev.rumor.client.text.Quantity;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// Writes any number of changes in their order, in records that the node accepts.
@NullMarked
final class KeyBatches {

    /// A method of the client that writes one record.
    interface WriteMethod {
        Acknowledgement write(List<KeyChange> changes, String message, Wait wait);
    }

    private static final int MAX_BYTES = 1 << 20;
    private static final int MAX_CHANGES = 1_000;
    private static final int CHANGE_OVERHEAD_BYTES = 32;

    private final WriteMethod method;
    private final Stdio stdio;
    private final String action;
    private final long maxBytes;
    private int maxChanges = MAX_CHANGES;

    /// @param action a verb for messages, for example "deleted"
    KeyBatches(WriteMethod method, Status.Limits limits, Stdio stdio, String action) {
        this.method = method;
        this.stdio = stdio;
        this.action = action;
        this.maxBytes = LineBroadcaster.batchBytes(limits, Math.min(MAX_BYTES, limits.maxPayload()));
    }

    /// Writes the keys in one record.
    static Acknowledgement writeRecord(WriteMethod method, List<InputKey> keys, String message, Wait wait) {
        return method.write(keys.stream().map(InputKey::withRemainingLifetime).toList(), message, wait);
    }

    /// After a failure, prints which changes are stored.
    ///
    /// @param wait applies to the last record, because members apply the records of a node in their order
    /// @return the acknowledgement of the last record
    Optional<Acknowledgement> write(List<InputKey> changes, String message, Wait wait) {
        Optional<Acknowledgement> last = Optional.empty();
        int start = 0;
        int end = 0;
        try (Progress progress = new Progress(stdio, "of " + KeyWording.count(changes.size()), action, false)) {
            while (start < changes.size()) {
                end = endOfBatch(changes, start);
                List<InputKey> batch = changes.subList(start, end);
                last = tryWrite(batch, message, end == changes.size() ? wait : Wait.local());
                if (last.isPresent()) {
                    progress.advance(
                            batch.size(),
                            batch.stream().mapToLong(InputKey::valueBytes).sum());
                    start = end;
                }
            }
            return last;
        } catch (RumorException e) {
            stdio.printError(action + " " + Quantity.number(start) + " of " + KeyWording.count(changes.size())
                    + ", and stopped before " + changes.get(start).place());
            if (e.code() == ErrorCode.OUTCOME_UNKNOWN) {
                stdio.printError("the result is unknown for the next " + KeyWording.count(end - start) + ", up to "
                        + changes.get(end - 1).place());
            }
            throw e;
        }
    }

    private int endOfBatch(List<InputKey> changes, int start) {
        long bytes = 0;
        int end = start;
        while (end < changes.size() && end - start < maxChanges) {
            InputKey next = changes.get(end);
            bytes += CHANGE_OVERHEAD_BYTES + next.key().getBytes(UTF_8).length + next.valueBytes();
            if (end > start && bytes > maxBytes) {
                break;
            }
            end++;
        }
        return end;
    }

    /// A record also names the earlier writers of each key, so only the node knows its exact size.
    ///
    /// @return nothing if the batch was too large
    private Optional<Acknowledgement> tryWrite(List<InputKey> batch, String message, Wait wait) {
        try {
            return Optional.of(writeRecord(method, batch, message, wait));
        } catch (RumorException e) {
            if (e.code() != ErrorCode.TOO_LARGE || batch.size() == 1) {
                throw e;
            }
            maxChanges = batch.size() / 2;
            return Optional.empty();
        }
    }
}
