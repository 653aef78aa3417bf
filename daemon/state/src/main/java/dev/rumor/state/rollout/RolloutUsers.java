package dev.rumor.state.rollout;

import dev.rumor.protocol.Status;
import dev.rumor.protocol.Status.MemberStatus;
import dev.rumor.protocol.Status.Reachability;
import dev.rumor.protocol.cluster.Member;
import dev.rumor.state.entry.Draft;
import dev.rumor.state.rollout.RolloutDefinition.Target;
import dev.rumor.state.rollout.RolloutHost.Checks;
import dev.rumor.state.rollout.RolloutProgress.Coverage;
import dev.rumor.state.rollout.RolloutProgress.Role;
import dev.rumor.state.usage.Use;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/// Decides which members a new rollout concerns, and which of them are the best canaries.
@NullMarked
final class RolloutUsers {

    /// @param uses of each key; see [Use#preferringReader]
    /// @param answer the uses as the member has named them
    private record Candidate(
            Member member,
            boolean isPresent,
            List<Use> uses,
            List<Use> answer,
            Use strongest,
            Checks checks,
            boolean hasCommand) {

        /// A job that may not need a key must not replace a reader of that key as its tester.
        IntStream certainKeys(Predicate<Use> condition) {
            return IntStream.range(0, uses.size()).filter(k -> answer.get(k) != Use.JOB && condition.test(uses.get(k)));
        }

        boolean hasPossibleJob() {
            return answer.stream().anyMatch(Use::hasPossibleJob);
        }

        boolean isAvailable() {
            return isPresent && !checks.isInMaintenance() && strongest != Use.STOPPED;
        }

        boolean hasGateFor(Use use) {
            return use == Use.COMMAND || use.isUser() && use != Use.STOPPED && checks.passing() + checks.failing() > 0;
        }

        boolean hasWorkingGate() {
            return hasCommand || checks.passing() > 0;
        }

        boolean hasWorkingAndFailingGates() {
            return hasWorkingGate() && checks.failing() > 0;
        }

        boolean hasNeitherCommandNorChecks() {
            return !hasWorkingGate() && checks.failing() == 0;
        }
    }

    private final RolloutRequest request;
    private final EarlierFailures failures;
    private final List<Candidate> candidates;
    private final boolean knowsUsers;
    private final BitSet manifests;

    /// The names of the members of each named service.
    private final List<Set<String>> membersOfServices = new ArrayList<>();

    /// The keys with a user whose gate counts from the start. A user with only failing checks need not test these.
    private final BitSet gated = new BitSet();

    /// The keys with a gated user that will receive a new value soon. Rare readers need not test these.
    private final BitSet followed = new BitSet();

    /// Like [#followed], for the members of the named services, which no other member can replace.
    private final BitSet followedByServices = new BitSet();

    /// The keys that the members of the named services use.
    private final BitSet ofServices = new BitSet();

    /// The keys that a program reads, while no gate is known to test them.
    private final BitSet unguarded = new BitSet();

    /// The names of the active readers that take part only for their [OtherServices].
    private final Set<String> guarded = new TreeSet<>();

    RolloutUsers(RolloutRequest request, Status status, RolloutHost host, EarlierFailures failures) {
        this.request = request;
        this.failures = failures;
        this.manifests = Manifests.accompanying(
                request.changes().stream().map(Draft::key).toList());
        // The starter follows its equals, so that it can still report a value that cuts hosts off.
        this.candidates = withLikelyUserFirst(status.members().stream()
                .map(each -> candidate(each, host))
                .sorted(Comparator.comparing((Candidate each) -> !each.isPresent)
                        .thenComparing(each -> !isNamed(each))
                        .thenComparing(each -> !each.hasWorkingGate())
                        .thenComparing(each -> !hasGates(each))
                        .thenComparing(Candidate::hasWorkingAndFailingGates)
                        .thenComparing(Candidate::hasNeitherCommandNorChecks)
                        .thenComparing(Candidate::strongest, Comparator.reverseOrder())
                        .thenComparing(each -> failures.hasNotRead(each.member.name()))
                        .thenComparing(each -> each.member.origin().equals(status.origin())))
                .toList());
        request.services()
                .forEach(service -> membersOfServices.add(candidates.stream()
                        .filter(each ->
                                host.checks(each.member, List.of(service)).hasInstance())
                        .map(each -> each.member.name())
                        .collect(Collectors.toCollection(TreeSet::new))));
        this.knowsUsers = candidates.stream().anyMatch(each -> each.strongest.isUser() || isNamed(each));
        for (Candidate each : candidates) {
            if (isNamed(each)) {
                each.certainKeys(Use::isUser).forEach(ofServices::set);
            }
            if (each.isAvailable() && hasGates(each)) {
                each.certainKeys(each::hasGateFor).forEach(gated::set);
                each.certainKeys(use -> use != Use.READ && each.hasGateFor(use)).forEach(followed(each)::set);
            }
        }
        followed.or(followedByServices);
        candidates.forEach(each -> keys(each, use -> use.isUser() && use != Use.STOPPED && use != Use.COMMAND)
                .forEach(unguarded::set));
        candidates.forEach(each -> each.certainKeys(each::hasGateFor).forEach(unguarded::clear));
        RolloutRequest.Deployment deployment = request.deployment();
        if (deployment != null && deployment.guardsOtherServices()) {
            candidates.stream().filter(each -> needsGuard(each, host)).forEach(each -> guarded.add(each.member.name()));
        }
    }

    /// Any job can need a new value, but the one whose current files need the most keys usually saves the [Waves].
    private List<Candidate> withLikelyUserFirst(List<Candidate> ranked) {
        List<Candidate> result = new ArrayList<>(ranked);
        if (ranked.stream().anyMatch(Candidate::hasPossibleJob)) {
            ranked.stream()
                    .filter(each -> each.hasCommand && each.isAvailable() && each.checks.failing() == 0)
                    .filter(each -> isNamed(each) == isNamed(ranked.getFirst()))
                    .max(Comparator.comparing(each -> Collections.frequency(each.answer, Use.COMMAND)))
                    .ifPresent(best -> result.addFirst(result.remove(result.indexOf(best))));
        }
        return result;
    }

    private boolean needsGuard(Candidate candidate, RolloutHost host) {
        Checks all = host.checks(candidate.member, List.of());
        boolean isActive = candidate.strongest.compareTo(Use.POLL) >= 0
                || candidate.strongest.isUser() && failures.repeatsAllValues(candidate.member.name());
        return isActive && !isUser(candidate) && all.passing() + all.failing() > 0;
    }

    private BitSet followed(Candidate candidate) {
        return isNamed(candidate) ? followedByServices : followed;
    }

    private Candidate candidate(MemberStatus status, RolloutHost host) {
        Member member = status.member();
        List<Use> unknown = Collections.nCopies(request.changes().size(), Use.UNKNOWN);
        Checks checks = host.checks(member, request.services());
        List<Use> answer = request.uses().getOrDefault(member.name(), unknown);
        if (Collections.max(answer) == Use.EXPORT && failures.repeatsAllValues(member.name())) {
            answer = Collections.nCopies(answer.size(), Use.READ); // the values can have stopped a poller of all keys
        }
        List<Use> uses = new ArrayList<>(answer);
        uses.replaceAll(Use::preferringReader);
        manifests.stream().filter(k -> !uses.get(k).isUser()).forEach(k -> uses.set(k, Use.NONE));
        boolean isPresent = status.reachability() != Reachability.ABSENT;
        boolean hasCommand = Collections.max(answer).compareTo(Use.JOB) >= 0;
        return new Candidate(member, isPresent, uses, answer, Collections.max(uses), checks, hasCommand);
    }

    private boolean isNamed(Candidate candidate) {
        return !request.services().isEmpty() && candidate.checks.hasInstance();
    }

    private boolean hasGates(Candidate candidate) {
        return candidate.hasWorkingGate()
                || candidate.checks.failing() > 0
                        && (isNamed(candidate)
                                || !failures.gates(candidate.member.name()).isEmpty());
    }

    private static IntStream keys(Candidate candidate, Predicate<Use> condition) {
        return IntStream.range(0, candidate.uses.size()).filter(k -> condition.test(candidate.uses.get(k)));
    }

    /// The client says that the services use the keys. If no read shows which ones, they must test all.
    private boolean isUseAssumed() {
        return !request.services().isEmpty() && ofServices.isEmpty();
    }

    private boolean isUseAssumed(int key) {
        return isUseAssumed() && !manifests.get(key);
    }

    /// The members that the rollout lists, the best canary first.
    List<Target> ranked() {
        return candidates.stream()
                .filter(this::isListed)
                .map(each -> target(each, role(each)))
                .toList();
    }

    /// The members with a tag count also if they use none of the keys.
    List<Target> tagged(Predicate<Member> hasTag) {
        return candidates.stream()
                .filter(each -> hasTag.test(each.member) && role(each).takesPart())
                .map(each -> target(each, isUser(each) ? Role.USER : Role.MEMBER))
                .toList();
    }

    private boolean countsAllMembers() {
        return !knowsUsers && request.deployment() == null;
    }

    private boolean isListed(Candidate candidate) {
        return countsAllMembers()
                || isUser(candidate)
                || candidate.strongest == Use.UNKNOWN
                || candidate.strongest == Use.STOPPED;
    }

    /// Named services replace the other readers of their keys, which have no gate then.
    private boolean isUser(Candidate candidate) {
        return isNamed(candidate)
                || candidate.strongest == Use.COMMAND
                || candidate.hasPossibleJob()
                || guarded.contains(candidate.member.name())
                || !isUseAssumed() && keys(candidate, Use::isUser).anyMatch(k -> !ofServices.get(k));
    }

    private Role role(Candidate candidate) {
        if (!candidate.isAvailable() && !countsAllMembers()) {
            return !candidate.isPresent
                    ? Role.ABSENT
                    : candidate.checks.isInMaintenance() ? Role.MAINTENANCE : Role.STOPPED;
        } else if (isUser(candidate)) {
            return Role.USER;
        }
        return knowsUsers && !failures.repeatsAllValues(candidate.member.name()) ? Role.UNKNOWN : Role.MEMBER;
    }

    private Target target(Candidate candidate, Role role) {
        boolean hasGates = role.isRequired() && hasGates(candidate);
        BitSet groups = new BitSet();
        for (int k = 0; role == Role.USER && k < candidate.uses.size(); k++) {
            Use use = isNamed(candidate) && isUseAssumed(k) ? Use.READ : candidate.uses.get(k);
            if (candidate.hasGateFor(use)
                    && (use != Use.READ || !followed(candidate).get(k))
                    && (hasGates || !gated.get(k))) {
                groups.set(UserGroups.bit(k, use == Use.COMMAND));
            }
            if (candidate.answer.get(k).hasPossibleJob()) {
                groups.set(UserGroups.bit(k, true));
            }
        }
        List<String> services = request.services();
        for (int k = 0; services.size() > 1 && !groups.isEmpty() && k < services.size(); k++) {
            groups.set(
                    UserGroups.bit(candidate.uses.size() + k, false),
                    membersOfServices.get(k).contains(candidate.member.name()));
        }
        String name = candidate.member.name();
        if (role == Role.USER && guarded.contains(name)) {
            groups.set(UserGroups.bit(candidate.uses.size() + services.size(), false));
        }
        return new Target(
                candidate.member.origin(),
                0,
                hasGates,
                role,
                new UserGroups(groups),
                failures.gates(name),
                failures.repeatsAllValues(name));
    }

    Coverage coverage(int key) {
        return coverage(key, each -> each.uses.get(key));
    }

    /// The coverage if no running job needs the key. A job that gets no staged values gives no result.
    Coverage coverageIfUnneeded(int key) {
        return coverage(key, each -> switch (each.uses.get(key)) {
            case COMMAND -> each.isAvailable() ? Use.NONE : Use.UNKNOWN;
            case STOPPED -> Use.UNKNOWN;
            default -> each.uses.get(key);
        });
    }

    /// A search for a job that needs such a key would give its value to the readers without a test.
    boolean hasOnlyReadersWithoutGate(int key) {
        return unguarded.get(key) && !isUseAssumed(key);
    }

    /// Whether the only users of the key are stopped jobs.
    boolean hasOnlyStoppedJobs(int key) {
        return !isUseAssumed(key)
                && candidates.stream().allMatch(each -> each.uses.get(key).compareTo(Use.STOPPED) <= 0);
    }

    private Coverage coverage(int key, Function<Candidate, Use> use) {
        Use strongest =
                candidates.stream().map(use).max(Comparator.naturalOrder()).orElse(Use.UNKNOWN);
        if (strongest.isUser() || isUseAssumed(key)) {
            return Coverage.UNTESTED;
        }
        return strongest == Use.UNKNOWN ? Coverage.UNKNOWN : Coverage.UNUSED;
    }

    /// With named services, only their members matter.
    List<String> namesWithoutAnswer() {
        return candidates.stream()
                .filter(each -> request.services().isEmpty() || isNamed(each))
                .map(each -> each.member.name())
                .filter(name -> !request.uses().containsKey(name))
                .toList();
    }

    /// Whether the named services leave more active readers without stages than they include.
    boolean omitsMostReaders() {
        return candidates.stream()
                        .filter(each -> !isUser(each) && each.strongest.compareTo(Use.POLL) >= 0)
                        .count()
                > candidates.stream().filter(this::isUser).count();
    }

    List<String> namesOfUsers(int key) {
        return candidates.stream()
                .filter(each -> each.uses.get(key).isUser() || isNamed(each) && isUseAssumed(key))
                .map(each -> each.member.name())
                .toList();
    }
}
