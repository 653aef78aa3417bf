package dev.rumor.state.rollout;

import dev.rumor.state.entry.Decoder;
import dev.rumor.state.entry.Encoder;
import dev.rumor.state.entry.InvalidStateException;
import dev.rumor.state.rollout.RolloutProgress.HostPhase;
import dev.rumor.state.rollout.RolloutProgress.HostProgress;
import dev.rumor.state.rollout.RolloutProgress.Phase;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/// The entry that ends a rollout. It keeps the states of the members, because they replace their reports later.
///
/// @param phases the ordinal of a [HostPhase] for each target
/// @param failures the reasons of the first failed members, by name
@NullMarked
public record RolloutEnd(String reason, byte[] phases, SortedMap<String, String> failures) {

    private static final int MAX_FAILURES = 8;

    /// If concurrent writers end a rollout, the first of their causes counts. The names are part of the format.
    public enum Cause {
        FAILED(Phase.FAILED),
        ABORTED(Phase.ABORTED),
        /// The final write has lost against a concurrent write of one of its keys.
        CONFLICT(Phase.SUPERSEDED),
        COMPLETED(Phase.COMPLETED),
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
        byte[] phases = new byte[hosts.size()];
        SortedMap<String, String> failures = new TreeMap<>();
        for (int k = 0; k < phases.length; k++) {
            HostProgress host = hosts.get(k);
            phases[k] = (byte) host.phase().ordinal();
            if (host.phase() == HostPhase.FAILED && failures.size() < MAX_FAILURES) {
                failures.put(host.origin().name(), host.reason());
            }
        }
        return new RolloutEnd(reason, phases, failures);
    }

    public HostPhase phase(int target) {
        HostPhase[] all = HostPhase.values();
        int ordinal = target < phases.length ? phases[target] : -1;
        return ordinal >= 0 && ordinal < all.length ? all[ordinal] : HostPhase.SILENT;
    }

    public byte[] encode() {
        Encoder encoder = new Encoder().text(reason).bytes(phases).number(failures.size());
        failures.forEach((name, failure) -> encoder.text(name).text(failure));
        return encoder.toBytes();
    }

    /// The key alone ends the rollout, so an invalid value only lacks the details.
    public static RolloutEnd decode(byte[] bytes) {
        try {
            Decoder decoder = new Decoder(bytes);
            RolloutEnd end = new RolloutEnd(decoder.text(), decoder.bytes(), new TreeMap<>());
            for (long count = decoder.number(); count > 0; count--) {
                end.failures.put(decoder.text(), decoder.text());
            }
            return end;
        } catch (InvalidStateException e) {
            return of("cannot decode the reason: " + e.getMessage(), List.of());
        }
    }
}
