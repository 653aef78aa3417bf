package dev.rumor.client;

import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/// Selects the members of one stage of a rollout. Each stage also includes the members of the earlier ones.
///
/// @param amount the number or the percentage of members; zero for the other kinds
/// @param tag `NAME` or `NAME=VALUE`; empty for the other kinds
@NullMarked
public record RolloutStage(Kind kind, int amount, String tag) {

    public enum Kind {
        COUNT,
        PERCENT,
        TAG,
        ALL
    }

    private static final Pattern AMOUNT = Pattern.compile("([0-9]{1,9})(%?)");
    private static final String TAG_PREFIX = "tag:";

    /// @throws IllegalArgumentException if the stage is invalid; the message is for users
    public RolloutStage {
        Arguments.required(kind, "kind");
        Arguments.required(tag, "tag");
        if (kind == Kind.COUNT && amount < 1) {
            throw new IllegalArgumentException("a stage needs at least 1 member, not " + amount);
        }
        if (kind == Kind.PERCENT && (amount < 1 || amount > 100)) {
            throw new IllegalArgumentException("a stage has between 1% and 100% of the members, not " + amount + "%");
        }
        if (kind == Kind.TAG) {
            ServiceLimits.memberTags(List.of(tag));
        }
    }

    public static RolloutStage count(int members) {
        return new RolloutStage(Kind.COUNT, members, "");
    }

    /// The number of members is rounded up.
    public static RolloutStage percent(int percent) {
        return new RolloutStage(Kind.PERCENT, percent, "");
    }

    /// @param tag `canary` for the members that have this tag with any value, or `zone=a`
    public static RolloutStage tagged(String tag) {
        return new RolloutStage(Kind.TAG, 0, tag);
    }

    public static RolloutStage all() {
        return new RolloutStage(Kind.ALL, 0, "");
    }

    /// Parses the result of [#toString].
    ///
    /// @throws IllegalArgumentException if the text is not a stage; the message is for users
    public static RolloutStage parse(String text) {
        String stage = Arguments.required(text, "text").strip();
        if (stage.equals("all")) {
            return all();
        }
        if (stage.startsWith(TAG_PREFIX)) {
            return tagged(stage.substring(TAG_PREFIX.length()));
        }
        Matcher amount = AMOUNT.matcher(stage);
        if (!amount.matches()) {
            throw new IllegalArgumentException("'" + stage + "' is not a stage: use a number of members, a whole"
                    + " percentage such as 10%, tag:NAME, tag:NAME=VALUE or all");
        }
        int number = Integer.parseInt(amount.group(1));
        return amount.group(2).isEmpty() ? count(number) : percent(number);
    }

    /// Parses a list such as `tag:canary,10%,all`.
    public static List<RolloutStage> parseList(String text) {
        return Arrays.stream(Arguments.required(text, "text").split(",", -1))
                .map(RolloutStage::parse)
                .toList();
    }

    @Override
    public String toString() {
        return switch (kind) {
            case COUNT -> Integer.toString(amount);
            case PERCENT -> amount + "%";
            case TAG -> TAG_PREFIX + tag;
            case ALL -> "all";
        };
    }
}
