package dev.rumor.simulation.script;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Makes a failing [Script] shorter by delta debugging. It removes lines, hosts and options until each further step
/// would end the failure.
public final class Shrinker {

    private final Predicate<Script> fails;
    private final BooleanSupplier shouldStop;
    private final Set<Script> tried = new HashSet<>();
    private Script best;

    private Shrinker(Script script, Predicate<Script> fails, BooleanSupplier shouldStop) {
        this.best = script;
        this.fails = fails;
        this.shouldStop = shouldStop;
    }

    /// @param fails gets only valid scripts
    public static Script shrink(Script script, Predicate<Script> fails, BooleanSupplier shouldStop) {
        Shrinker shrinker = new Shrinker(script, fails, shouldStop);
        for (Script before = null; !shrinker.best.equals(before); ) {
            before = shrinker.best;
            shrinker.runRound();
        }
        return shrinker.best;
    }

    /// The waits are removed last, because they keep the other actions at their times.
    private void runRound() {
        for (Verb verb : List.of(Verb.values()).reversed()) {
            if (verb != Verb.WAIT && verb != Verb.HOSTS) {
                attempt(best.actions().stream()
                        .filter(each -> each.verb() != verb && each.verb().setting != verb)
                        .toList());
            }
        }
        for (int host = best.hosts() - 1; host >= 0; host--) {
            removeHost(host);
        }
        removeLines(each -> each.verb() != Verb.WAIT && each.section() != Section.SETUP);
        joinWaits();
        removeLines(each -> each.section() == Section.SETUP && each.verb() != Verb.HOSTS);
        removeLines(each -> each.verb() == Verb.WAIT);
        for (int line = best.actions().size() - 1; line >= 0; line--) {
            removeArguments(line);
            useSnapshot(line);
        }
    }

    private boolean attempt(List<Action> actions) {
        Script candidate = new Script(actions);
        boolean isBetter = !shouldStop.getAsBoolean()
                && !candidate.equals(best)
                && tried.add(candidate)
                && isValid(candidate)
                && fails.test(candidate);
        if (isBetter) {
            best = candidate;
        }
        return isBetter;
    }

    private static boolean isValid(Script script) {
        try {
            return Script.parse(script.toString()).equals(script);
        } catch (IllegalArgumentException _) {
            return false;
        }
    }

    private int[] lines(Predicate<Action> filter) {
        return IntStream.range(0, best.actions().size())
                .filter(line -> filter.test(best.actions().get(line)))
                .toArray();
    }

    private void removeLines(Predicate<Action> filter) {
        for (int size = Math.ceilDiv(lines(filter).length, 2); size > 0; size /= 2) {
            int[] lines = lines(filter);
            for (int end = lines.length; end > 0; end -= size) {
                List<Action> fewer = new ArrayList<>(best.actions());
                for (int k = end - 1; k >= Math.max(0, end - size); k--) {
                    fewer.remove(lines[k]);
                }
                attempt(fewer);
            }
        }
    }

    /// This does not change the run, so it needs no attempt.
    private void joinWaits() {
        List<Action> joined = new ArrayList<>();
        for (Action action : best.actions()) {
            boolean followsWait = !joined.isEmpty()
                    && joined.getLast().verb() == Verb.WAIT
                    && joined.getLast().section() == action.section();
            joined.add(
                    action.verb() == Verb.WAIT && followsWait
                            ? action.withWord(
                                    0, Values.format(joined.removeLast().time(0).plus(action.time(0))))
                            : action);
        }
        best = new Script(joined);
    }

    private void removeHost(int host) {
        List<Action> actions = new ArrayList<>();
        for (Action action : best.actions()) {
            if (action.verb() == Verb.HOSTS) {
                actions.add(action.withWord(0, Values.format(best.hosts() - 1)));
            } else {
                Stream.concat(Stream.of(action), simplifications(action).stream())
                        .filter(each -> !each.hosts().contains(host))
                        .findFirst()
                        .ifPresent(each -> actions.add(renumber(each, host)));
            }
        }
        attempt(actions);
    }

    private static Action renumber(Action action, int removed) {
        List<String> words = action.words().stream()
                .map(word -> Action.HOST.matcher(word).replaceAll(name -> {
                    int host = Values.host(name.group());
                    return Values.hostName(host > removed ? host - 1 : host);
                }))
                .toList();
        return new Action(action.section(), action.verb(), words);
    }

    /// The variants of an action that lack one element of a list, or one option.
    private static List<Action> simplifications(Action action) {
        List<Action> all = new ArrayList<>();
        for (int word = 0; word < action.words().size(); word++) {
            for (int element = 0; element < action.list(word).size(); element++) {
                List<String> elements = new ArrayList<>(action.list(word));
                elements.remove(element);
                all.add(action.withWord(word, Values.format(elements)));
            }
            all.add(action.withWord(word, ""));
        }
        all.removeIf(each -> !each.verb().syntax.matches(each.words()));
        return all;
    }

    private List<Action> replacing(int line, Action action) {
        List<Action> actions = new ArrayList<>(best.actions());
        actions.set(line, action);
        return actions;
    }

    private void removeArguments(int line) {
        if (simplifications(best.actions().get(line)).stream().anyMatch(each -> attempt(replacing(line, each)))) {
            removeArguments(line);
        }
    }

    /// A share of the writes means another moment when the code writes more or less. A snapshot keeps its moment.
    private void useSnapshot(int line) {
        Action restore = best.actions().get(line);
        if (restore.verb() != Verb.RESTORE || restore.option("share").isEmpty()) {
            return;
        }
        for (int at = line; at >= 0 && best.actions().get(at).section() == Section.FAULTS; at--) {
            List<Action> actions = replacing(line, restore.withWord(1, ""));
            actions.add(at, Action.of(Section.FAULTS, Verb.SNAPSHOT, restore.word(0)));
            if (attempt(actions)) {
                return;
            }
        }
    }
}
