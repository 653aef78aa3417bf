package dev.rumor.protocol.health;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// The states of checks and instances that a member has not been able to replicate. A notice travels in the reports of
/// the failure detector, which need no disk. It is always current, so it overrides the registrations in the map.
///
/// @param isUnchecked whether the checks without an item are critical, because the member has no fresh result for them
/// @param items at most [#MAX_ITEMS]; sorted by key
public record HealthNotice(boolean isUnchecked, List<Item> items) {

    /// Two for each instance that a member can have.
    public static final int MAX_ITEMS = 32_768;

    /// The limit for the texts of all items together.
    public static final int MAX_CHARACTERS = 4_096;

    /// The output of a check that is critical only for lack of evidence. Stored registrations have no other mark for
    /// such a check, so this text must not change.
    public static final String NO_RESULT = "no result since the start of the daemon";

    private static final Comparator<Item> BY_KEY = Comparator.comparingLong(Item::key);

    public static final HealthNotice NONE = new HealthNotice(false, List.of());
    public static final HealthNotice UNCHECKED = new HealthNotice(true, List.of());

    /// The first three describe an instance or the member, and the others a check. A full notice omits the last ones.
    public enum State {
        REMOVED,
        MAINTENANCE,
        IN_SERVICE,
        CRITICAL,
        WARNING,
        PASSING;

        public boolean isFailure() {
            return this == REMOVED || this == MAINTENANCE || this == CRITICAL;
        }
    }

    /// @param key a hash of the id of the check or the instance
    /// @param text the output of the check, or the reason for the maintenance
    public record Item(long key, State state, String text) {}

    public HealthNotice {
        if (items.size() > MAX_ITEMS || characters(items) > MAX_CHARACTERS) {
            throw new IllegalArgumentException(
                    "a health notice has at most " + MAX_ITEMS + " items and " + MAX_CHARACTERS + " characters");
        }
        items = items.stream().sorted(BY_KEY).toList();
    }

    /// Omits texts and items that exceed the limits. An omitted critical check never counts as passing.
    public static HealthNotice limited(boolean isUnchecked, Collection<Item> all) {
        List<Item> kept = new ArrayList<>();
        int room = MAX_CHARACTERS;
        for (Item item : all.stream().sorted(Comparator.comparing(Item::state)).toList()) {
            if (kept.size() == MAX_ITEMS) {
                return new HealthNotice(isUnchecked || item.state.compareTo(State.CRITICAL) <= 0, kept);
            }
            room -= item.text.length();
            kept.add(room < 0 ? new Item(item.key, item.state, "") : item);
        }
        return new HealthNotice(isUnchecked, kept);
    }

    private static int characters(List<Item> items) {
        return items.stream().mapToInt(each -> each.text.length()).sum();
    }

    public boolean isEmpty() {
        return !isUnchecked && items.isEmpty();
    }

    public Optional<Item> find(long key) {
        int index = Collections.binarySearch(items, new Item(key, State.PASSING, ""), BY_KEY);
        return index < 0 ? Optional.empty() : Optional.of(items.get(index));
    }

    /// The result that replaces the stored one of this check, if any.
    public Optional<Item> findResult(long key) {
        return find(key)
                .or(() -> isUnchecked ? Optional.of(new Item(key, State.CRITICAL, NO_RESULT)) : Optional.empty());
    }

    /// Keeps the failures and the requests of clients, which need no fresh evidence.
    public HealthNotice withoutEvidence() {
        return new HealthNotice(
                true,
                items.stream()
                        .filter(each -> each.state.compareTo(State.CRITICAL) <= 0)
                        .toList());
    }

    /// Whether members that still have the former notice would use a failed instance.
    public boolean addsFailureTo(HealthNotice former) {
        return isUnchecked && !former.isUnchecked
                || items.stream()
                        .filter(each -> each.state.isFailure())
                        .anyMatch(each -> former.findResult(each.key)
                                .map(known -> known.state != each.state)
                                .orElse(true));
    }

    /// An upper limit of the encoded size.
    public int maxBytes() {
        return items.isEmpty() ? 0 : 17 * items.size() + 3 * characters(items);
    }

    /// The part of a signed text. Two different notices never have the same one.
    public String statement() {
        StringBuilder text = new StringBuilder(isUnchecked ? " !" : "");
        items.forEach(
                each -> text.append(" +" + each.key + " " + each.state + " " + each.text.length() + ":" + each.text));
        return text.toString();
    }
}
