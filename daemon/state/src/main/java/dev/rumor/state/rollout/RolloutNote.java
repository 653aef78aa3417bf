package dev.rumor.state.rollout;

import dev.rumor.state.entry.Decoder;
import dev.rumor.state.entry.Encoder;
import dev.rumor.state.entry.Format;
import dev.rumor.state.entry.InvalidStateException;
import dev.rumor.state.rollout.JobRestarts.Progress;
import java.util.BitSet;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/// The state of one member in one rollout. The member saves its notes, and publishes parts of them as its reports.
///
/// @param gates the names of the gates that must hold
/// @param failing the names of the gates that have failed, or that must recover during the soak time
/// @param tested the bits of the [UserGroups] for which this member has tested the values; never modified
/// @param hasReceived after a failed gate: whether a program had received one of the values
/// @param unneeded the bits of the [UserGroups] whose keys had no part in the files of any job; never modified
/// @param restart [Progress#NONE] unless the member is soaking; it then replaces the reason
@NullMarked
record RolloutNote(
        Step step,
        Reason reason,
        List<String> gates,
        List<String> failing,
        BitSet tested,
        boolean hasReceived,
        BitSet unneeded,
        boolean hasStoppedJob,
        Progress restart) {

    private static final int MAX_REASON_CHARACTERS = 300;

    /// A member never returns to an earlier step. The order is part of the format.
    enum Step {
        SOAKING,
        HEALTHY,
        /// The member ends the rollout itself.
        GATE_FAILED,
        /// The member has no evidence against the values, so it does not undo a rollout that has completed.
        WITHDRAWN,
        /// The member has never shown the values, because it was in maintenance or its job had stopped.
        EXCUSED
    }

    RolloutNote(
            Step step, Reason reason, List<String> gates, List<String> failing, BitSet tested, boolean hasReceived) {
        this(step, reason, gates, failing, tested, hasReceived, new BitSet(), false, Progress.NONE);
    }

    static RolloutNote of(Step step, String summary) {
        return new RolloutNote(step, Reason.of(summary), List.of(), List.of(), new BitSet(), false);
    }

    static RolloutNote failed(Reason reason, List<String> gates, boolean hasReceived) {
        return new RolloutNote(
                Step.GATE_FAILED, reason.shortened(MAX_REASON_CHARACTERS), List.of(), gates, new BitSet(), hasReceived);
    }

    RolloutNote withGates(List<String> newGates, List<String> newFailing) {
        return new RolloutNote(
                step, reason, newGates, newFailing, tested, hasReceived, unneeded, hasStoppedJob, restart);
    }

    RolloutNote withRestart(Progress progress) {
        return with(Reason.NONE, progress);
    }

    private RolloutNote with(Reason newReason, Progress progress) {
        return new RolloutNote(step, newReason, gates, failing, tested, hasReceived, unneeded, hasStoppedJob, progress);
    }

    RolloutNote withJobs(BitSet newUnneeded, boolean isStopped) {
        return new RolloutNote(step, reason, gates, failing, tested, hasReceived, newUnneeded, isStopped, restart);
    }

    boolean hasResultsOf(RolloutNote other) {
        return tested.equals(other.tested) && unneeded.equals(other.unneeded) && hasStoppedJob == other.hasStoppedJob;
    }

    RolloutNote asReport() {
        return withGates(List.of(), failing);
    }

    boolean hasLeft() {
        return step != Step.SOAKING && step != Step.HEALTHY;
    }

    /// The result has four lists. A reader ignores the lists that it does not know, and stored notes can lack the later
    /// ones.
    static byte[] encode(SortedMap<String, RolloutNote> byRollout) {
        Collection<RolloutNote> notes = byRollout.values();
        Encoder encoder = Encoder.begin(Format.TAGGED).number(byRollout.size());
        byRollout.forEach((id, note) ->
                encoder.text(id).number(note.step.ordinal()).text(note.text()).list(note.gates, encoder::text));
        notes.forEach(note -> encoder.list(note.failing, encoder::text)
                .bytes(note.tested.toByteArray())
                .number(note.hasReceived ? 1 : 0));
        boolean needsLastList = notes.stream().anyMatch(note -> !note.text().equals(note.reason.summary()));
        if (needsLastList || notes.stream().anyMatch(note -> note.hasStoppedJob || !note.unneeded.isEmpty())) {
            notes.forEach(note -> encoder.bytes(note.unneeded.toByteArray()).number(note.hasStoppedJob ? 1 : 0));
        }
        if (needsLastList) {
            notes.forEach(note -> note.reason.encodeDivision(encoder.number(note.restart.ordinal())));
        }
        return encoder.toBytes();
    }

    private String text() {
        return restart == Progress.NONE ? reason.text() : restart.text;
    }

    static SortedMap<String, RolloutNote> decode(byte[] bytes) throws InvalidStateException {
        SortedMap<String, RolloutNote> notes = new TreeMap<>();
        Decoder decoder = Decoder.begin(bytes).limitTexts();
        for (long count = decoder.number(); count > 0; count--) {
            String id = decoder.text();
            Step step = Step.values()[(int) decoder.number("step", Step.EXCUSED.ordinal())];
            notes.put(id, of(step, decoder.text()).withGates(names(decoder), List.of()));
        }
        for (Map.Entry<String, RolloutNote> each : notes.entrySet()) {
            RolloutNote note = each.getValue();
            if (decoder.hasMore()) {
                each.setValue(new RolloutNote(
                        note.step,
                        note.reason,
                        note.gates,
                        names(decoder),
                        BitSet.valueOf(decoder.bytes()),
                        decoder.number() != 0));
            } else if (note.step == Step.SOAKING) { // release 0.3 has not saved enough to repeat a soak
                each.setValue(of(Step.WITHDRAWN, "the member was upgraded during the soak time"));
            }
        }
        for (Map.Entry<String, RolloutNote> each : notes.entrySet()) {
            if (decoder.hasMore()) {
                each.setValue(each.getValue().withJobs(BitSet.valueOf(decoder.bytes()), decoder.number() != 0));
            }
        }
        for (Map.Entry<String, RolloutNote> each : notes.entrySet()) {
            each.setValue(each.getValue().withLastList(decoder));
        }
        return notes;
    }

    /// Until this step of the decoder, the summary is the whole text.
    private RolloutNote withLastList(Decoder decoder) throws InvalidStateException {
        String text = reason.summary();
        boolean hasList = decoder.hasMore();
        Progress progress = hasList
                ? Progress.values()[(int) decoder.number("progress", Progress.RESTARTED.ordinal())]
                : StoredSentences.progress(text);
        Reason divided = hasList ? Reason.decodeDivision(text, decoder) : StoredSentences.reason(text);
        return step == Step.SOAKING && progress != Progress.NONE ? withRestart(progress) : with(divided, Progress.NONE);
    }

    private static List<String> names(Decoder decoder) throws InvalidStateException {
        return decoder.list(decoder.number(), decoder::text);
    }
}
