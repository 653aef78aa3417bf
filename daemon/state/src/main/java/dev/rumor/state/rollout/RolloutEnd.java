package dev.rumor.state.rollout;

import dev.rumor.state.entry.Decoder;
import dev.rumor.state.entry.Encoder;
import dev.rumor.state.entry.InvalidStateException;
import dev.rumor.state.rollout.RolloutProgress.Coverage;
import dev.rumor.state.rollout.RolloutProgress.HostPhase;
import dev.rumor.state.rollout.RolloutProgress.HostProgress;
import dev.rumor.state.rollout.RolloutProgress.Phase;
import dev.rumor.state.rollout.RolloutProgress.Role;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/// The entry that ends a rollout. It keeps the states of the members, because they replace their reports later.
///
/// @param phases the ordinal of a [HostPhase] for each target
/// @param failures the reasons of the first failed members, by name
/// @param roles the ordinal of a [Role] for each target. An end that release 0.3 has stored lacks this and the
///     following fields
/// @param tested the bits of the [UserGroups] that have tested the values
/// @param received the positions of the failed targets on which a program had received a value
/// @param failedGates the names of the gates of the first failed members
/// @param coverage the ordinal of a [Coverage] for each item; empty if the jobs needed all keys
@NullMarked
public record RolloutEnd(
        Explanation explanation,
        byte[] phases,
        SortedMap<String, Reason> failures,
        byte[] roles,
        BitSet tested,
        BitSet received,
        SortedMap<String, List<String>> failedGates,
        byte[] coverage) {

    private static final int MAX_FAILURES = 8;

    /// If concurrent writers end a rollout, the first of their causes counts. The names are part of the format.
    public enum Cause {
        FAILED(Phase.FAILED),
        ABORTED(Phase.ABORTED),
        /// The final write has lost against a concurrent write of one of its keys, or against an end that is missing.
        CONFLICT(Phase.SUPERSEDED),
        COMPLETED(Phase.COMPLETED),
        /// The deadline has passed. The writer can be a member that is cut off and has missed the completion.
        EXPIRED(Phase.ABORTED),
        /// The writer has seen another change of a key, and no final write. The change can follow that write.
        SUPERSEDED(Phase.SUPERSEDED);

        public final Phase phase;

        Cause(Phase phase) {
            this.phase = phase;
        }

        public boolean undoesFinalWrite() {
            return compareTo(COMPLETED) < 0;
        }
    }

    public static RolloutEnd of(String reason, List<HostProgress> hosts) {
        return of(Explanation.of(reason), hosts, new BitSet(), new BitSet(), Collections.emptyMap());
    }

    static RolloutEnd of(
            Explanation explanation,
            List<HostProgress> hosts,
            BitSet tested,
            BitSet received,
            Map<String, List<String>> gates) {
        byte[] phases = new byte[hosts.size()];
        byte[] roles = new byte[hosts.size()];
        SortedMap<String, Reason> failures = new TreeMap<>();
        for (int k = 0; k < phases.length; k++) {
            HostProgress host = hosts.get(k);
            phases[k] = (byte) host.phase().ordinal();
            roles[k] = (byte) host.role().ordinal();
            if (host.phase() == HostPhase.FAILED && failures.size() < MAX_FAILURES) {
                failures.put(host.origin().name(), host.reason());
            }
        }
        SortedMap<String, List<String>> failedGates = new TreeMap<>(gates);
        failedGates.keySet().retainAll(failures.keySet());
        return new RolloutEnd(explanation, phases, failures, roles, tested, received, failedGates, new byte[0]);
    }

    RolloutEnd withCoverage(List<Coverage> ofItems) {
        byte[] ordinals = new byte[ofItems.size()];
        for (int k = 0; k < ordinals.length; k++) {
            ordinals[k] = (byte) ofItems.get(k).ordinal();
        }
        return new RolloutEnd(explanation, phases, failures, roles, tested, received, failedGates, ordinals);
    }

    Coverage coverage(int item, Coverage planned) {
        return constant(Coverage.values(), coverage, item, planned);
    }

    public HostPhase phase(int target) {
        return constant(HostPhase.values(), phases, target, HostPhase.SILENT);
    }

    Role role(int target, Role planned) {
        return constant(Role.values(), roles, target, planned);
    }

    private static <T> T constant(T[] all, byte[] ordinals, int target, T otherwise) {
        int ordinal = target < ordinals.length ? ordinals[target] : -1;
        return ordinal >= 0 && ordinal < all.length ? all[ordinal] : otherwise;
    }

    /// A reader ignores the fields that it does not know, and stored ends can lack the later ones.
    public byte[] encode() {
        Encoder encoder = new Encoder().text(explanation.reason().text()).bytes(phases);
        encoder.map(failures, encoder::text, failure -> encoder.text(failure.text()));
        encoder.bytes(roles).bytes(tested.toByteArray()).bytes(received.toByteArray());
        encoder.map(failedGates, encoder::text, gates -> encoder.list(gates, encoder::text));
        if (!explanation.isOnlySummary()
                || failures.values().stream().anyMatch(each -> !each.output().isEmpty())) {
            explanation.encodeFields(encoder.bytes(coverage));
            failures.values().forEach(each -> each.encodeDivision(encoder));
        } else if (coverage.length > 0) {
            encoder.bytes(coverage);
        }
        return encoder.toBytes();
    }

    /// The key alone ends the rollout, so an invalid value only lacks the details.
    public static RolloutEnd decode(byte[] bytes) {
        try {
            return decode(new Decoder(bytes).limitTexts());
        } catch (InvalidStateException e) {
            return of("cannot decode the reason: " + e.getMessage(), List.of());
        }
    }

    private static RolloutEnd decode(Decoder decoder) throws InvalidStateException {
        String text = decoder.text();
        byte[] phases = decoder.bytes();
        SortedMap<String, String> texts = decoder.map(decoder.number(), decoder::text, decoder::text);
        boolean hasRoles = decoder.hasMore();
        byte[] roles = hasRoles ? decoder.bytes() : new byte[0];
        BitSet tested = hasRoles ? BitSet.valueOf(decoder.bytes()) : new BitSet();
        BitSet received = hasRoles ? BitSet.valueOf(decoder.bytes()) : new BitSet();
        SortedMap<String, List<String>> failedGates = decoder.map(
                hasRoles ? decoder.number() : 0, decoder::text, () -> decoder.list(decoder.number(), decoder::text));
        byte[] coverage = decoder.hasMore() ? decoder.bytes() : new byte[0];
        boolean hasFields = decoder.hasMore();
        Explanation explanation =
                hasFields ? Explanation.decodeFields(text, decoder) : StoredSentences.explanation(text);
        SortedMap<String, Reason> failures = new TreeMap<>();
        for (Map.Entry<String, String> each : texts.entrySet()) {
            String failure = each.getValue();
            failures.put(
                    each.getKey(),
                    hasFields ? Reason.decodeDivision(failure, decoder) : StoredSentences.reason(failure));
        }
        return new RolloutEnd(explanation, phases, failures, roles, tested, received, failedGates, coverage);
    }
}
