package dev.rumor.client.jobs;

import dev.rumor.client.cli.state.InstanceList;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Moves a job from its working data towards the wanted data, and leaves out the changes that fail. The keys are one
/// change, and each instance is one.
///
/// If everything together fails, the instances come first. So keys that work only without some instances are
/// rejected, and cannot pass a rollout by emptying a service.
@NullMarked
final class ChangeSearch {
    /// Enough to find two bad instances among 1,000 new ones.
    private static final int MAX_FAILURES = 24;

    private static final Duration MAX_TIME = Duration.ofMinutes(1);
    private static final int SAMPLES = 3;

    interface Steps {
        /// @param mustCheck whether to run `check` even if no file changes
        void apply(JobData data, boolean mustCheck) throws StepFailure;

        /// Tests the data without a reload, and keeps the previous files.
        void check(JobData data) throws StepFailure;

        /// Waits for the end of the pause between reloads. Returns false if the search must end for an urgent
        /// change.
        boolean awaitPause();

        /// Returns the program to files whose data is unknown.
        void reloadPrevious() throws StepFailure;
    }

    /// @param failure why the program does not run with the wanted keys
    /// @param omitted the keys of the instances whose changes are left out, with the cause
    /// @param works whether the program runs with any data
    /// @param repair data that has passed `check`, if the program is down and the working data no longer passes it
    record Result(
            Optional<StepFailure> failure,
            SortedMap<String, StepFailure> omitted,
            boolean works,
            Optional<JobData> repair) {}

    /// Each kind has a search of its own, so many bad host names do not exclude other changes. Removals come last,
    /// because a program can refuse an empty service.
    private enum Kind {
        IPV4,
        OTHER_ADDRESS,
        REMOVAL;

        static Kind of(@Nullable Instance instance) {
            return instance == null ? REMOVAL : instance.line().isAlwaysValid() ? IPV4 : OTHER_ADDRESS;
        }
    }

    private record Failed(JobData data, StepFailure cause) {}

    /// The data of the installed files. The caller saves it.
    @Nullable
    JobData working;

    private final Steps steps;
    private final UnaryOperator<Set<String>> unresolved;
    private boolean onlyChecks;

    // Rejected changes wait for a retry, so that they do not delay the others.
    private final Map<Instance, StepFailure> rejectedInstances = new HashMap<>();
    private @Nullable StepFailure rejectedKeys;

    // The state of one update.
    private final List<Failed> failures = new ArrayList<>();
    private final SortedMap<String, StepFailure> omitted = new TreeMap<>();
    private boolean works;
    private long startNanos;
    private int maxFailures;

    /// @param unresolved selects the host names that do not resolve
    ChangeSearch(Steps steps, UnaryOperator<Set<String>> unresolved) {
        this.steps = steps;
        this.unresolved = unresolved;
    }

    /// Call this also when the wanted keys change.
    void retryKeys() {
        rejectedKeys = null;
    }

    void retryInstances() {
        rejectedInstances.clear();
    }

    /// @param wanted empty to keep the working keys
    Result update(Optional<JobData.Keys> wanted, SortedMap<String, Instance> instances) {
        failures.clear();
        omitted.clear();
        Optional<JobData.Keys> candidate = wanted.filter(any -> rejectedKeys == null || working == null || !works);
        Optional<JobData.Keys> keys =
                candidate.or(() -> Optional.ofNullable(working).map(JobData::keys));
        if (keys.isEmpty()) {
            returnToWorking();
            return new Result(Optional.empty(), new TreeMap<>(), false, Optional.empty());
        }
        JobData target = new JobData(keys.get(), withoutRejected(instances));
        if (!attempt(target)) {
            applyParts(target);
        }
        boolean isApplied = works && working != null && working.keys().equals(target.keys());
        StepFailure failure = isApplied ? null : lastFailure(target.keys());
        if (candidate.isPresent()) {
            rejectedKeys = failure;
        }
        return new Result(
                Optional.ofNullable(failure == null ? rejectedKeys : failure), new TreeMap<>(omitted), works, repair());
    }

    private Optional<JobData> repair() {
        boolean isInvalid =
                !works && failures.stream().anyMatch(each -> each.data().equals(working) && !each.cause().wasReloaded);
        return failures.stream()
                .filter(each -> isInvalid && each.cause().wasReloaded)
                .map(Failed::data)
                .min(Comparator.comparing(each ->
                        !each.keys().equals(Objects.requireNonNull(working).keys())));
    }

    private SortedMap<String, Instance> withoutRejected(SortedMap<String, Instance> instances) {
        rejectedInstances.keySet().removeIf(each -> !each.equals(instances.get(each.key())));
        rejectedInstances.forEach((each, cause) -> omitted.put(each.key(), cause));
        return replace(instances, omitted.keySet(), working == null ? Map.of() : working.instances());
    }

    private void applyParts(JobData target) {

        if (!works && !findStart(target)) {
            return;
        }
        Map<String, Instance> current = Objects.requireNonNull(working).instances();
        Stream.concat(current.keySet().stream(), target.instances().keySet().stream())
                .distinct()
                .filter(key ->
                        !Objects.equals(current.get(key), target.instances().get(key)))
                .collect(Collectors.groupingBy(
                        key -> Kind.of(target.instances().get(key)), TreeMap::new, Collectors.toList()))
                .values()
                .forEach(changes -> {
                    startLimits();
                    add(shuffled(changes), target);
                });
        JobData reached = Objects.requireNonNull(working);
        if (!reached.keys().equals(target.keys())) {
            attempt(new JobData(target.keys(), reached.instances()));
        }
    }

    private void startLimits() {
        startNanos = System.nanoTime();
        maxFailures = failures.size() + MAX_FAILURES;
    }

    /// Applies the changes of all these instances, or else of each half of them.
    private void add(List<String> changes, JobData target) {
        JobData base = Objects.requireNonNull(working);
        boolean mayTry = works
                && failures.size() < maxFailures
                && System.nanoTime() - startNanos < MAX_TIME.toNanos()
                && steps.awaitPause();
        if (changes.isEmpty()
                || mayTry
                        && attempt(new JobData(base.keys(), replace(base.instances(), changes, target.instances())))) {
            return;
        }
        if (mayTry && changes.size() > 1) {
            add(changes.subList(0, changes.size() / 2), target);
            add(changes.subList(changes.size() / 2, changes.size()), target);
            return;
        }
        StepFailure cause = lastFailure(base.keys());
        for (String key : changes) {
            omitted.put(key, cause);
            // A removal is tried at each update: it has failed because its service would be empty.
            Optional.ofNullable(target.instances().get(key)).ifPresent(each -> rejectedInstances.put(each, cause));
        }
    }

    /// Looks for any data that works: the job is new, a host name has stopped resolving, or the program is down.
    private boolean findStart(JobData target) {
        SortedMap<String, Instance> resolving = resolving(target.instances());
        List<JobData> starts = new ArrayList<>();
        if (working != null) {
            starts.add(new JobData(working.keys(), target.instances()));
            starts.add(new JobData(working.keys(), resolving));
        }
        starts.add(new JobData(target.keys(), resolving));
        return starts.stream().anyMatch(this::attempt)
                || working == null
                        && checkedPart(target.keys(), resolving)
                                .filter(this::attempt)
                                .isPresent();
    }

    /// Adds instances to a sample, without a reload. Most of each service must pass, because a wrong template can
    /// work with a single instance.
    private Optional<JobData> checkedPart(JobData.Keys keys, SortedMap<String, Instance> all) {
        if (all.size() < SAMPLES || lastFailure(keys).wasReloaded) {
            return Optional.empty();
        }
        ChangeSearch probe = new ChangeSearch(steps, unresolved);
        probe.onlyChecks = true;
        if (IntStream.range(0, SAMPLES).noneMatch(k -> probe.attempt(new JobData(keys, sample(all, k))))) {
            return Optional.empty();
        }
        Set<String> bad = probe.update(Optional.of(keys), all).omitted().keySet();
        Map<String, Integer> majorities = new HashMap<>();
        all.forEach((key, each) -> majorities.merge(each.service(), bad.contains(key) ? -1 : 1, Integer::sum));
        return Optional.ofNullable(probe.working).filter(any -> Collections.min(majorities.values()) > 0);
    }

    private void run(JobData data, boolean mustCheck) throws StepFailure {
        if (onlyChecks) {
            steps.check(data);
        } else {
            steps.apply(data, mustCheck);
        }
    }

    private SortedMap<String, Instance> resolving(SortedMap<String, Instance> all) {
        Set<String> names = all.values().stream()
                .map(Instance::line)
                .filter(InstanceList.Line::hasHostName)
                .map(InstanceList.Line::address)
                .collect(Collectors.toSet());
        Set<String> dead = unresolved.apply(names);
        SortedMap<String, Instance> rest = new TreeMap<>(all);
        rest.values().removeIf(each -> dead.contains(each.line().address()));
        // Without a resolver, a running program still has the addresses, and the few others would get all traffic.
        boolean isResolverDown = dead.equals(names) && dead.size() > 1 && 2 * rest.size() < all.size();
        return isResolverDown && working != null ? all : rest;
    }

    /// One instance of each service: the first, the middle or the last one.
    private static SortedMap<String, Instance> sample(SortedMap<String, Instance> all, int number) {
        SortedMap<String, Instance> sample = new TreeMap<>();
        for (List<Instance> service : all.values().stream()
                .collect(Collectors.groupingBy(Instance::service))
                .values()) {
            Instance chosen = service.get(number * (service.size() - 1) / (SAMPLES - 1));
            sample.put(chosen.key(), chosen);
        }
        return sample;
    }

    private boolean attempt(JobData data) {
        if (failures.stream().anyMatch(each -> each.data().equals(data))) {
            return false;
        }
        try {
            run(data, !failures.isEmpty() && !works);
            working = data;
            works = true;
            return true;
        } catch (StepFailure e) {
            failures.add(new Failed(data, e));
            if (data.equals(working)) {
                works = false;
            } else if (e.wasReloaded || failures.size() == 1) {
                returnToWorking();
            }
            return false;
        }
    }

    /// Also shows whether a change has caused the failure.
    private void returnToWorking() {
        JobData data = working;
        works = false;
        try {
            if (data == null) {
                steps.reloadPrevious();
            } else {
                run(data, true);
                works = true;
            }
        } catch (StepFailure e) {
            if (data != null) {
                failures.add(new Failed(data, e));
            }
        }
    }

    private StepFailure lastFailure(JobData.Keys keys) {
        return failures.stream()
                .filter(each -> each.data().keys().equals(keys))
                .reduce((first, second) -> second)
                .orElse(failures.get(0))
                .cause();
    }

    /// The limits must not exclude the same instances in each search.
    private static List<String> shuffled(List<String> keys) {
        List<String> copy = new ArrayList<>(keys);
        Collections.shuffle(copy);
        return copy;
    }

    private static SortedMap<String, Instance> replace(
            SortedMap<String, Instance> base, Collection<String> keys, Map<String, Instance> source) {
        SortedMap<String, Instance> result = new TreeMap<>(base);
        keys.forEach(key -> result.compute(key, (any, old) -> source.get(key)));
        return result;
    }
}
