package dev.rumor.client.security;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/// The operations that a client may use. Every known client may also query the status, the members and receipts.
///
/// @param name the name of the client
public record Rights(String name, List<Rule> rules) {

    /// The rights of all clients of a node without security.
    public static final Rights ALL = admin("anonymous");

    public enum Action {
        WRITE,
        READ,
        SET,
        GET,
        METRICS,
        /// Includes all other actions.
        ADMIN,
        REGISTER,
        DISCOVER,
        /// Changes keys only through careful deployments. It includes [#GET].
        DEPLOY,
        /// Changes external nodes. Their services also need [#REGISTER].
        EXTERNAL;

        private boolean includes(Action other) {
            return this == other || this == DEPLOY && other == GET;
        }

        private boolean ignoresCase() {
            return this == REGISTER || this == DISCOVER || this == EXTERNAL;
        }

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /// @param text a topic, a service or a node, or the prefix of such names or of keys
    public record Rule(Action action, String text, boolean isPrefix) {}

    public static Rights admin(String name) {
        return new Rights(name, List.of(new Rule(Action.ADMIN, "", true)));
    }

    /// @throws IllegalArgumentException with a sentence for the user
    public static String parseName(String name) {
        if (!name.matches("[\\w.-]{1,64}")) {
            throw new IllegalArgumentException("the name of a client must be 1 to 64 of A-Z a-z 0-9 . _ -");
        }
        return name;
    }

    /// Parses words such as `write orders.* get billing/ metrics`.
    ///
    /// @throws IllegalArgumentException with a sentence for the user, which does not repeat the words: the user may
    ///     have passed a file with a secret by mistake
    public static List<Rule> parseRules(List<String> words) {
        List<Rule> rules = new ArrayList<>();
        for (Iterator<String> rest = words.iterator(); rest.hasNext(); ) {
            String word = rest.next();
            Action action = Stream.of(Action.values())
                    .filter(each -> each.toString().equals(word))
                    .findFirst()
                    .orElseThrow(() -> new IllegalArgumentException(
                            "unknown right: use write TOPIC, read TOPIC, set PREFIX, get PREFIX, deploy PREFIX,"
                                    + " register SERVICE, discover SERVICE, external NODE, metrics or admin"));
            if (action == Action.METRICS || action == Action.ADMIN) {
                rules.add(new Rule(action, "", true));
            } else if (rest.hasNext()) {
                rules.add(parseRule(action, rest.next()));
            } else {
                String subject = switch (action) {
                    case REGISTER, DISCOVER -> "the name of a service";
                    case EXTERNAL -> "the name of a node";
                    default -> "a topic or a prefix";
                };
                throw new IllegalArgumentException("'" + action + "' needs " + subject + "; use * for all");
            }
        }
        return rules;
    }

    /// Checks rights that a user has typed, and separates their words by single spaces.
    ///
    /// @throws IllegalArgumentException with a sentence for the user
    public static String normalise(String text) {
        List<String> words = List.of(text.strip().split("\\s+"));
        parseRules(words);
        if (words.stream().anyMatch(word -> word.startsWith("#"))) {
            throw new IllegalArgumentException("a topic or a prefix cannot start with #, which starts a comment");
        }
        return String.join(" ", words);
    }

    private static Rule parseRule(Action action, String pattern) {
        boolean hasStar = pattern.endsWith("*");
        String text = hasStar ? pattern.substring(0, pattern.length() - 1) : pattern;
        if (text.contains("*")) {
            throw new IllegalArgumentException("* is allowed only at the end of a topic or a prefix");
        }
        return new Rule(action, text, hasStar || action == Action.SET || action.includes(Action.GET));
    }

    /// @param subject a topic, a key, a service or a node; empty for [Action#METRICS] and [Action#ADMIN]
    public boolean allows(Action action, String subject) {
        for (Rule rule : rules) {
            boolean matches = (rule.isPrefix()
                            || subject.length() == rule.text().length())
                    && subject.regionMatches(
                            action.ignoresCase(), 0, rule.text(), 0, rule.text().length());
            if (rule.action() == Action.ADMIN || rule.action().includes(action) && matches) {
                return true;
            }
        }
        return false;
    }

    public boolean isAdmin() {
        return allows(Action.ADMIN, "");
    }

    /// Returns a sentence for the user if the action is not allowed.
    public Optional<String> denial(Action action, String subject) {
        return allows(action, subject)
                ? Optional.empty()
                : Optional.of("permission denied: client '" + name + "' lacks the right '" + action + "'"
                        + (subject.isEmpty()
                                ? ""
                                : " for '" + subject.substring(0, Math.min(subject.length(), 512)) + "'"));
    }

    /// A read of all topics needs the right for at least one topic. Filter the records with [#mayRead].
    public Optional<String> readDenial(Optional<String> topic) {
        return topic.isPresent() ? denial(Action.READ, topic.get()) : prefixDenial(Action.READ, "");
    }

    /// A list or a watch needs the right for some keys with the prefix. Filter the result with [#filter].
    public Optional<String> watchDenial(String prefix) {
        return prefixDenial(Action.GET, prefix);
    }

    /// The parts of a prefix that the client may get. They are sorted, and do not overlap.
    public List<String> readable(String prefix) {
        if (allows(Action.GET, prefix)) {
            return List.of(prefix);
        }
        List<String> parts = new ArrayList<>();
        for (String text : rules.stream().map(Rule::text).sorted().toList()) {
            boolean isNew = parts.isEmpty() || !text.startsWith(parts.get(parts.size() - 1));
            if (isNew && text.startsWith(prefix) && allows(Action.GET, text)) {
                parts.add(text);
            }
        }
        return parts;
    }

    /// @param service empty for a list of all services, which needs the right for at least one
    public Optional<String> discoverDenial(String service) {
        return service.isEmpty() ? prefixDenial(Action.DISCOVER, "") : denial(Action.DISCOVER, service);
    }

    private Optional<String> prefixDenial(Action action, String prefix) {
        return rules.stream()
                        .anyMatch(each ->
                                each.action().includes(action) && each.text().startsWith(prefix))
                ? Optional.empty()
                : denial(action, prefix);
    }

    /// A change with a condition also needs the right `get`, because its result depends on the current value.
    public Optional<String> changeDenial(String key, boolean hasCondition) {
        return denial(Action.SET, key).or(() -> hasCondition ? denial(Action.GET, key) : Optional.empty());
    }

    /// The rights `set` and `get` together allow a deployment too. It compares and returns the current values.
    ///
    /// @param key a key, or the prefix to prune
    public Optional<String> deployDenial(String key) {
        return allows(Action.SET, key) ? denial(Action.GET, key) : denial(Action.DEPLOY, key);
    }

    public boolean mayRead(String topic) {
        return allows(Action.READ, topic);
    }
}
