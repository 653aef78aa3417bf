package dev.rumor.simulation.detection;

import dev.rumor.simulation.Exemption;
import dev.rumor.simulation.Exemptions;
import dev.rumor.simulation.SimulatedHost;
import java.time.Duration;
import java.util.BitSet;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/// Checks that a member is absent at a node if no chain of [Contacts] has connected the two for [#LIMIT]. The node
/// must have known the member for this time, and must not have paused or waited to write its origin.
final class CompletenessCheck {

    private static final Duration LIMIT = Duration.ofSeconds(25);

    private final Map<String, Integer> numbers = new HashMap<>();
    private final Contacts contacts;
    private final Exemptions exemptions;
    private final Consumer<String> violations;

    CompletenessCheck(List<SimulatedHost> hosts, Exemptions exemptions, Consumer<String> violations) {
        this.exemptions = exemptions;
        hosts.forEach(host -> numbers.put(host.name(), host.number()));
        this.contacts = new Contacts(hosts.size(), LIMIT);
        this.violations = violations;
    }

    Contacts contacts() {
        return contacts;
    }

    void check(Collection<ProcessView> processes, long now) {
        long since = now - LIMIT.toNanos();
        BitSet[] partners = contacts.findPartners(now);
        for (ProcessView judge : processes) {
            BitSet reached = partners[judge.host.number()];
            if (judge.isAwakeSince(since) && reached.cardinality() < numbers.size()) {
                judge.verdicts().stream()
                        .filter(verdict -> !verdict.isAbsent() && verdict.knownSince() <= since)
                        .map(verdict -> verdict.member().name())
                        .filter(name -> !reached.get(numbers.getOrDefault(name, numbers.size())))
                        .filter(_ -> !exemptions.excuse(Exemption.JUDGE_WAITS_FOR_DISK, !judge.couldJudgeSince(since)))
                        .forEach(name -> violations.accept(name + " is not absent at " + judge.host
                                + ", although nothing has connected them for " + LIMIT.toSeconds() + " s"));
            }
        }
    }
}
