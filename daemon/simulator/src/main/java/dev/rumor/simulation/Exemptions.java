package dev.rumor.simulation;

import java.util.Collections;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.NullMarked;

/// Counts the results of a simulation that only an [Exemption] has made acceptable.
@NullMarked
public final class Exemptions {

    private final Map<Exemption, Long> counts = new EnumMap<>(Exemption.class);

    /// Empty except during [#accept].
    private final Set<Exemption> denied = EnumSet.noneOf(Exemption.class);

    private final Set<Exemption> consulted = EnumSet.noneOf(Exemption.class);

    /// Call this only for a result that is otherwise a violation.
    ///
    /// @return `applies`
    public boolean excuse(Exemption exemption, boolean applies) {
        if (applies) {
            counts.merge(exemption, 1L, Long::sum);
        }
        return applies;
    }

    /// Marks an exemption inside a rule of [#accept]. Elsewhere, it is always true.
    public boolean allow(Exemption exemption) {
        consulted.add(exemption);
        return !denied.contains(exemption);
    }

    /// Evaluates a rule, and counts the exemptions without which it is false. If either of two is enough, only one
    /// of them counts.
    ///
    /// @param rule has no side effects, and does not call this method
    public boolean accept(BooleanSupplier rule) {
        consulted.clear();
        if (!rule.getAsBoolean()) {
            return false;
        }
        if (!consulted.isEmpty()) {
            countNeeded(rule);
        }
        return true;
    }

    private void countNeeded(BooleanSupplier rule) {
        denied.addAll(EnumSet.allOf(Exemption.class));
        if (!rule.getAsBoolean()) {
            denied.removeAll(consulted);
            for (Exemption each : EnumSet.copyOf(consulted)) {
                denied.add(each);
                if (excuse(each, !rule.getAsBoolean())) {
                    denied.remove(each);
                }
            }
        }
        denied.clear();
    }

    public Map<Exemption, Long> counts() {
        return Collections.unmodifiableMap(counts);
    }
}
