package dev.rumor.keys.schema;

import dev.rumor.api.NodeException;
import dev.rumor.client.ErrorCode;
import dev.rumor.client.KeyChange;
import dev.rumor.client.SchemaRule;
import dev.rumor.client.text.Quantity;
import dev.rumor.client.text.ValueRefusal;
import dev.rumor.state.entry.Draft;
import dev.rumor.state.entry.KeyEntry;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/// The rules of a map at one moment.
public final class RuleSet {
    static final String SYNTAX_ADVICE = "; if its program accepts it, name the key in --skip-syntax-check";

    public static final RuleSet EMPTY = new RuleSet(List.of(), List.of());

    /// Each write is compared with all patterns.
    private static final int MAX_RULES = 256;

    /// The list of all rules is one message.
    private static final int MAX_BYTES = 768 << 10;

    private final List<KeyEntry> entries;
    private final List<ValueRule> rules;

    private RuleSet(List<KeyEntry> entries, List<ValueRule> rules) {
        this.entries = entries;
        this.rules = rules;
    }

    /// An unchanged rule keeps its compiled schema.
    public RuleSet updatedTo(List<KeyEntry> current) {
        if (current.equals(entries)) {
            return this;
        }
        List<ValueRule> updated = current.stream().map(this::ruleOf).toList();
        rules.stream().filter(rule -> !updated.contains(rule)).forEach(ValueRule::release);
        return new RuleSet(current, updated);
    }

    private ValueRule ruleOf(KeyEntry entry) {
        int index = entries.indexOf(entry);
        return index < 0 ? ValueRule.decode(entry) : rules.get(index);
    }

    /// Sorted by pattern.
    public List<ValueRule> rules() {
        return rules;
    }

    public boolean contains(String pattern) {
        return rules.stream().anyMatch(rule -> rule.definition().pattern().equals(pattern));
    }

    /// @throws NodeException if there is no room for this entry of a rule
    public void requireRoom(Draft added) {
        List<KeyEntry> others =
                entries.stream().filter(each -> !each.key().equals(added.key())).toList();
        long bytes = others.stream()
                .mapToLong(each -> each.key().length() + each.value().length)
                .sum();
        if (others.size() >= MAX_RULES || bytes + added.value().length > MAX_BYTES) {
            throw new NodeException(
                    ErrorCode.QUOTA,
                    "the limit is " + MAX_RULES + " rules with " + Quantity.bytes(MAX_BYTES)
                            + " in total; delete rules, or combine them with * in a pattern");
        }
    }

    /// Whether a rule matches one of the new values.
    public boolean concerns(List<KeyChange> changes) {
        for (ValueRule rule : rules) {
            for (KeyChange change : changes) {
                if (change.value() != null && rule.matches(change.key())) {
                    return true;
                }
            }
        }
        return false;
    }

    /// Returns the failure for the first invalid value. Do not call this method on an event loop.
    ///
    /// @param checksSyntax whether the extension of a key requires its format, even without a rule
    public Optional<NodeException> findRefusal(List<KeyChange> changes, boolean checksSyntax) {
        return findRefusal(changes, checksSyntax, key -> false);
    }

    /// @param skipsSyntax the keys to which `checksSyntax` does not apply
    public Optional<NodeException> findRefusal(
            List<KeyChange> changes, boolean checksSyntax, Predicate<String> skipsSyntax) {
        return CpuBudget.call(CpuBudget.LIMIT, () -> {
            for (int k = 0; k < changes.size(); k++) {
                Optional<NodeException> refusal = changes.get(k).value() == null
                        ? Optional.empty()
                        : findRefusal(changes.get(k), k, checksSyntax, skipsSyntax);
                if (refusal.isPresent()) {
                    return refusal;
                }
            }
            return Optional.empty();
        });
    }

    private Optional<NodeException> findRefusal(
            KeyChange change, int index, boolean checksSyntax, Predicate<String> skipsSyntax) {
        for (ValueRule rule : rules) {
            Optional<InvalidValueException> problem =
                    rule.matches(change.key()) ? rule.findProblem(change.key(), change.value()) : Optional.empty();
            if (problem.isPresent()) {
                SchemaRule broken = rule.definition();
                String verdict = "breaks the rule '" + broken.pattern() + "' (" + broken.format() + ")";
                return Optional.of(refusal(change.key(), index, verdict, problem.get(), ""));
            }
        }
        return ValueSyntax.ofKey(change.key())
                .filter(syntax -> checksSyntax)
                .flatMap(syntax -> ValueRule.problemOf(() -> {
                    // The patterns count for the CPU budget too.
                    if (!skipsSyntax.test(change.key())) {
                        syntax.check(ValueSyntax.decode(change.value()));
                    }
                }))
                .map(problem ->
                        refusal(change.key(), index, "lacks the format of its extension", problem, SYNTAX_ADVICE));
    }

    /// The commands of release 0.7 hide a value by the words before the problem.
    private static NodeException refusal(
            String key, int index, String verdict, InvalidValueException problem, String advice) {
        String start = "the value of '" + key + "' " + verdict + ": ";
        ValueRefusal refusal = new ValueRefusal(key, start + problem.withoutValue() + advice);
        return NodeException.invalidValue(start + problem.problem() + advice, index, refusal);
    }
}
