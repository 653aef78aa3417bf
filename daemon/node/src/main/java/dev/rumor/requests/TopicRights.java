package dev.rumor.requests;

import dev.rumor.client.TopicPatterns;
import dev.rumor.client.security.Rights;
import dev.rumor.client.security.Rights.Action;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/// Compares patterns of topics with the rights of a client.
@NullMarked
final class TopicRights {

    private TopicRights() {}

    /// A reader needs the right for some topics of each pattern, and gets only those.
    static Optional<String> denialOfSome(Rights rights, TopicPatterns topics) {
        return denial(rights, topics, pattern -> allowsSome(rights, Action.READ, pattern));
    }

    /// A consumer needs the right for all its topics, because it would pass other records as if it had handled them.
    /// No rule contains a star, so only a prefix allows a pattern that ends with one.
    static Optional<String> denialOfAll(Rights rights, TopicPatterns topics) {
        return denial(rights, topics, rights::mayRead).map(text -> text + "; a consumer needs it for all its topics");
    }

    private static Optional<String> denial(Rights rights, TopicPatterns topics, Predicate<String> isAllowed) {
        return topics.patterns().stream()
                .filter(isAllowed.negate())
                .findFirst()
                .map(pattern -> "permission denied: client '" + rights.name() + "' lacks the right 'read' for '"
                        + pattern + "'");
    }

    static boolean readsOrWritesSome(Rights rights, TopicPatterns topics) {
        return topics.patterns().stream()
                .anyMatch(each -> allowsSome(rights, Action.READ, each) || allowsSome(rights, Action.WRITE, each));
    }

    private static boolean allowsSome(Rights rights, Action action, String pattern) {
        TopicPatterns wanted = TopicPatterns.of(pattern);
        return rights.allows(action, pattern)
                || rights.rules().stream().anyMatch(rule -> rule.action() == action && wanted.matches(rule.text()));
    }
}
