package dev.rumor.client.cli.watch;

import dev.rumor.client.cli.state.InstanceList;
import dev.rumor.client.cli.state.InstanceList.Line;
import dev.rumor.client.text.ShortList;
import dev.rumor.client.text.TerminalText;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/// Applies as many instances as possible after the command of `watch --service` has rejected the whole list, so
/// that one registration cannot block the changes of all others.
///
/// The command decides, because its program can have another resolver than this process, and other reasons to reject
/// a line. Each accepted list takes effect, so the search starts with the lines that are in use, and only adds lines.
/// A rejected list can stop the program, so the search ends with an accepted one.
@NullMarked
final class InstanceFallback {

    /// Runs of the command in one search. They find one rejected line among more than 100 new ones.
    private static final int MAX_RUNS = 16;

    private static final int MAX_NAMED = 5;

    interface Command {
        /// Writes the file and runs the command. Restores the file if the command fails.
        boolean accepts(InstanceList list) throws IOException;
    }

    /// @param isApplied whether the file has all lines apart from the `omitted` ones
    /// @param needsRetry whether the whole list can become valid without a change, as when a name begins to resolve
    record Result(boolean isApplied, int omitted, boolean needsRetry) {
        static final Result NONE = new Result(false, 0, false);
    }

    private final Command command;
    private final UnaryOperator<Set<String>> unresolved;
    private final Consumer<String> log;

    /// The lines that an earlier search has omitted. They come last, so that they do not delay new instances.
    private final Set<Line> rejected = new HashSet<>();

    private InstanceList list = InstanceList.NONE;
    private Set<Line> accepted = Set.of();
    private int runs;
    private boolean hasLastRunFailed;

    /// The omitted lines that have had a retry, and whose names have resolved ever since.
    private Set<Line> retried = Set.of();

    /// @param unresolved selects the host names that do not resolve
    InstanceFallback(Command command, UnaryOperator<Set<String>> unresolved, Consumer<String> log) {
        this.command = command;
        this.unresolved = unresolved;
        this.log = log;
    }

    /// @param file the last content that the command has accepted
    /// @param isOutdated whether a newer list is waiting
    Result apply(InstanceList whole, String file, BooleanSupplier isOutdated) throws IOException {
        retried = whole.equals(list) ? retried : Set.of();
        hasLastRunFailed = true;
        list = whole;
        runs = 0;
        rejected.retainAll(select(line -> true));
        Set<String> inUse = file.lines().collect(Collectors.toSet());
        Predicate<Line> isInUse = line -> line.text().lines().allMatch(inUse::contains);
        Set<Line> known = select(isInUse.or(Line::isAlwaysValid));
        accepted = Set.of();
        if (known.isEmpty() || attempt(known) || dropUnresolved(known)) {
            List<Line> earlier = missing(rejected::contains);
            add(missing(line -> !rejected.contains(line)), () -> false);
            add(earlier, isOutdated);
            rejected.addAll(missing(line -> true));
        }
        if (known.isEmpty() && accepted.isEmpty() && !file.isEmpty()) {
            // No new instance works, but the program can have other tasks.
            run(new InstanceList(
                    list.key(),
                    file.lines().map(text -> new Line(text, "", 0, "")).toList()));
        }
        if (accepted.isEmpty() || (hasLastRunFailed && !attempt(accepted))) {
            return new Result(false, 0, !isWhole(known) || known.stream().anyMatch(Line::hasHostName));
        }
        List<Line> omitted = missing(line -> true);
        log.accept("applied the change without these instances, because the command fails with them: " + names(omitted)
                + "; correct their addresses or remove them");
        return new Result(true, omitted.size(), true);
    }

    /// Whether to try the whole list again now. A retry can stop a running program, so an omitted line gets only
    /// one, and another one each time that its name begins to resolve.
    boolean takeRetry() {
        if (hasLastRunFailed) {
            return true;
        }
        Set<String> names = unresolved.apply(hostNames(line -> !accepted.contains(line)));
        Set<Line> resolving = select(line -> !accepted.contains(line) && !names.contains(line.address()));
        Set<Line> fresh = select(line -> resolving.contains(line) && !retried.contains(line));
        retried = resolving;
        rejected.removeAll(fresh);
        return !fresh.isEmpty();
    }

    private Set<String> hostNames(Predicate<Line> filter) {
        return select(filter.and(Line::hasHostName)).stream().map(Line::address).collect(Collectors.toSet());
    }

    /// Handles names that have stopped resolving. Returns whether the search can continue.
    private boolean dropUnresolved(Set<Line> known) throws IOException {
        Set<String> all = hostNames(line -> true);
        Set<String> dead = unresolved.apply(all);
        Set<String> names = hostNames(line -> known.contains(line) && dead.contains(line.address()));
        Set<Line> rest = select(line -> known.contains(line) && !names.contains(line.address()));
        if (dead.containsAll(all) && names.size() > 1 && 2 * rest.size() < known.size()) {
            // The program still has the addresses of these names, and the few other instances would get all traffic.
            log.accept("no host name of an instance resolves; the file remains until the resolver works again");
            return false;
        }
        rejected.addAll(select(line -> names.contains(line.address())));
        return !names.isEmpty() && (rest.isEmpty() || attempt(rest));
    }

    /// Adds all of these lines, or else each half of them.
    private void add(List<Line> lines, BooleanSupplier stops) throws IOException {
        if (lines.isEmpty() || runs >= MAX_RUNS || stops.getAsBoolean()) {
            return;
        }
        Set<Line> more = new HashSet<>(accepted);
        more.addAll(lines);
        if (attempt(more)) {
            lines.forEach(rejected::remove);
        } else if (lines.size() > 1) {
            add(lines.subList(0, lines.size() / 2), stops);
            add(lines.subList(lines.size() / 2, lines.size()), stops);
        }
    }

    private boolean attempt(Set<Line> lines) throws IOException {
        if (isWhole(lines)) {
            return false; // it has just failed
        }
        boolean isAccepted = run(list.only(lines));
        accepted = isAccepted ? lines : accepted;
        return isAccepted;
    }

    private boolean run(InstanceList part) throws IOException {
        runs++;
        hasLastRunFailed = !command.accepts(part);
        return !hasLastRunFailed;
    }

    private boolean isWhole(Set<Line> lines) {
        return lines.containsAll(list.lines());
    }

    private Set<Line> select(Predicate<Line> filter) {
        return list.lines().stream().filter(filter).collect(Collectors.toSet());
    }

    /// In a random order, so that the limit of runs does not exclude the same lines in each search.
    private List<Line> missing(Predicate<Line> filter) {
        List<Line> lines = new ArrayList<>(select(filter.and(line -> !accepted.contains(line))));
        Collections.shuffle(lines);
        return lines;
    }

    private static String names(List<Line> lines) {
        return TerminalText.escape(ShortList.first(
                MAX_NAMED, lines.stream().map(Line::instance).sorted().toList()));
    }
}
