package dev.rumor.state.rollout;

import dev.rumor.state.entry.Decoder;
import dev.rumor.state.entry.Encoder;
import dev.rumor.state.entry.Format;
import dev.rumor.state.entry.InvalidStateException;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/// The state of one member in one rollout. The member saves its notes, and publishes them without the checks as its
/// reports.
///
/// @param checks the names of the gates that were passing before the stage began
@NullMarked
record RolloutNote(Step step, String reason, List<String> checks) {

    private static final int MAX_REASON_CHARACTERS = 300;

    /// A member never returns to an earlier step. The order is part of the format.
    enum Step {
        SOAKING,
        HEALTHY,
        /// The member ends the rollout itself.
        GATE_FAILED,
        /// The member has no evidence against the values, so it does not undo a rollout that has completed.
        WITHDRAWN
    }

    static RolloutNote of(Step step, String reason) {
        StringBuilder shortened = new StringBuilder();
        reason.codePoints().limit(MAX_REASON_CHARACTERS).forEach(shortened::appendCodePoint);
        return new RolloutNote(step, shortened.toString(), List.of());
    }

    boolean hasLeft() {
        return step == Step.GATE_FAILED || step == Step.WITHDRAWN;
    }

    static byte[] encode(SortedMap<String, RolloutNote> byRollout) {
        Encoder encoder = Encoder.begin(Format.TAGGED).number(byRollout.size());
        byRollout.forEach((id, note) ->
                encoder.text(id).number(note.step.ordinal()).text(note.reason).list(note.checks, encoder::text));
        return encoder.toBytes();
    }

    static SortedMap<String, RolloutNote> decode(byte[] bytes) throws InvalidStateException {
        SortedMap<String, RolloutNote> notes = new TreeMap<>();
        Decoder decoder = Decoder.begin(bytes);
        for (long count = decoder.number(); count > 0; count--) {
            String id = decoder.text();
            Step step = Step.values()[(int) decoder.number("step", Step.WITHDRAWN.ordinal())];
            notes.put(id, new RolloutNote(step, decoder.text(), decoder.list(decoder.number(), decoder::text)));
        }
        return notes;
    }
}
