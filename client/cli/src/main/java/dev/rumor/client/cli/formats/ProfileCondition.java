package dev.rumor.client.cli.formats;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// Evaluates a profile expression of Spring, such as `prod & !(eu | us)`. In a list, one expression must hold.
@NullMarked
final class ProfileCondition {

    private static final String OPERATORS = "!&|(),";

    /// Skips the brackets and quotes of a list in JSON.
    private static final Pattern TOKEN = Pattern.compile("[!&|(),]|[^!&|(),\\s\\[\\]\"]++");

    private final InputKey key;
    private final List<String> active;
    private final Deque<String> tokens;

    private ProfileCondition(InputKey key, List<String> active) {
        this.key = key;
        this.active = active;
        this.tokens = new ArrayDeque<>(tokens(key).toList());
    }

    private static Stream<String> tokens(InputKey key) {
        return TOKEN.matcher(key.text()).results().map(MatchResult::group);
    }

    static Stream<String> names(InputKey key) {
        return tokens(key).filter(each -> !OPERATORS.contains(each));
    }

    static boolean holds(InputKey key, List<String> active) {
        ProfileCondition condition = new ProfileCondition(key, active);
        boolean holds = condition.tokens.isEmpty() || condition.alternatives(0);
        condition.require(condition.tokens.isEmpty());
        return holds;
    }

    private boolean alternatives(int depth) {
        boolean any = false;
        do {
            boolean all = operand(depth);
            while (take("&")) {
                all &= operand(depth);
            }
            any |= all;
        } while (take("|") || take(","));
        return any;
    }

    private boolean operand(int depth) {
        DocumentNode.checkDepth(depth, key.line());
        if (take("!")) {
            return !operand(depth + 1);
        } else if (take("(")) {
            boolean holds = alternatives(depth + 1);
            require(take(")"));
            return holds;
        }
        require(!tokens.isEmpty() && !OPERATORS.contains(tokens.getFirst()));
        return active.contains(tokens.removeFirst());
    }

    private boolean take(String token) {
        return token.equals(tokens.peekFirst()) && tokens.remove(token);
    }

    private void require(boolean isValid) {
        if (!isValid) {
            throw key.invalid("must be a profile expression such as prod & !eu");
        }
    }
}
