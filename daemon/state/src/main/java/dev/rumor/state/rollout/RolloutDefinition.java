package dev.rumor.state.rollout;

import dev.rumor.protocol.log.Origin;
import dev.rumor.state.entry.Attributes;
import dev.rumor.state.entry.Decoder;
import dev.rumor.state.entry.Encoder;
import dev.rumor.state.entry.Format;
import dev.rumor.state.entry.InvalidStateException;
import dev.rumor.state.entry.KeyEntry;
import dev.rumor.state.entry.SystemKeys;
import dev.rumor.state.rollout.RolloutProgress.Coverage;
import dev.rumor.state.rollout.RolloutProgress.Role;
import dev.rumor.state.rollout.RolloutRequest.Deployment;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The part of a rollout that never changes. A definition that release 0.3 has stored ends after `tolerated`.
///
/// @param targets in the order of their stages
/// @param skipped the stable entries that already had the requested values, by their index in the request. Only the
///     status shows them
/// @param coverage of each item, as known at the start
/// @param ifUnneeded the coverage of each item if no running job needs it. Empty in a definition that a cluster has
///     stored before its version 0.6, see [#usesResults]
@NullMarked
record RolloutDefinition(
        String starter,
        List<Item> items,
        List<String> stages,
        List<Target> targets,
        Duration soak,
        int tolerated,
        SortedMap<Integer, KeyEntry> skipped,
        List<Coverage> coverage,
        List<String> services,
        @Nullable Deployment deployment,
        List<Coverage> ifUnneeded) {

    static final int MAX_STAGES = 32;
    static final int MAX_SERVICES = 32;
    static final int MAX_BYTES = 4 << 20;
    static final Duration MAX_SOAK = Duration.ofDays(30);
    static final Duration MAX_DEADLINE = Duration.ofDays(1_000);

    /// @param base the stable entry at the start; a tombstone if the key did not exist
    /// @param value null to delete the key
    record Item(KeyEntry base, byte @Nullable [] value, Attributes attributes) {

        String key() {
            return base.key();
        }
    }

    /// @param groups those for which the member can test the values
    /// @param failedGates the gates of this member that have failed an earlier rollout of these keys
    /// @param isRetry whether the same values have failed on this member
    record Target(
            Origin origin,
            int stage,
            boolean hasGates,
            Role role,
            UserGroups groups,
            List<String> failedGates,
            boolean isRetry) {

        Target(Origin origin, int stage, boolean hasGates) {
            this(origin, stage, hasGates, Role.MEMBER, UserGroups.NONE, List.of(), false);
        }

        Target in(int newStage, Role newRole) {
            return new Target(origin, newStage, hasGates, newRole, groups, failedGates, isRetry);
        }
    }

    /// A definition without knowledge of the users.
    RolloutDefinition(
            String starter, List<Item> items, List<String> stages, List<Target> targets, Duration soak, int tolerated) {
        this(
                starter,
                items,
                stages,
                targets,
                soak,
                tolerated,
                new TreeMap<>(),
                Collections.nCopies(items.size(), Coverage.UNKNOWN),
                List.of(),
                null,
                List.of());
    }

    List<String> keys() {
        return items.stream().map(Item::key).toList();
    }

    /// The keys whose values this definition contains.
    List<String> requestedKeys() {
        return Stream.concat(keys().stream(), skipped.values().stream().map(KeyEntry::key))
                .toList();
    }

    /// Inserts an element for each skipped key into a list that has one for each item.
    <T> List<T> withSkipped(List<T> ofItems, Function<KeyEntry, T> element) {
        List<T> all = new ArrayList<>(ofItems);
        skipped.forEach((index, entry) -> all.add(index, element.apply(entry)));
        return all;
    }

    /// The items of the final write. A definition has unchanged items only if it has no others.
    List<Item> changedItems() {
        return coverage.getFirst() == Coverage.UNCHANGED ? List.of() : items;
    }

    boolean needsTests() {
        return deployment != null && !deployment.allowsUntested();
    }

    /// Whether members report the keys that their jobs do not need, and their stopped jobs. See [Waves].
    boolean usesResults() {
        return !ifUnneeded.isEmpty();
    }

    boolean guardsOtherServices() {
        return deployment != null && deployment.guardsOtherServices();
    }

    boolean namesService(String name) {
        return services.stream().anyMatch(name::equalsIgnoreCase);
    }

    byte[] encode() {
        Encoder encoder = Encoder.begin(Format.TAGGED).text(starter);
        encoder.list(items, each -> encoder.entry(each.base).value(each.value).attributes(each.attributes));
        encoder.list(stages, encoder::text);
        encoder.list(
                targets, each -> encoder.origin(each.origin).number(each.stage).number(each.hasGates ? 1 : 0));
        encodeUsers(encoder.number(soak.toMillis()).number(tolerated));
        if (usesResults()) {
            encodeJobs(encoder);
        }
        return encoder.toBytes();
    }

    /// The earlier part has the role of an absent member for one with a stopped job.
    private void encodeJobs(Encoder encoder) {
        BitSet stopped = new BitSet();
        IntStream.range(0, targets.size())
                .filter(k -> targets.get(k).role == Role.STOPPED)
                .forEach(stopped::set);
        encoder.bytes(stopped.toByteArray());
        ifUnneeded.forEach(each -> encoder.number(each.ordinal()));
    }

    private void encodeUsers(Encoder encoder) {
        encoder.list(skipped.entrySet(), each -> encoder.number(each.getKey()).entry(each.getValue()));
        List<UserGroups> groups =
                targets.stream().map(Target::groups).distinct().toList();
        encoder.list(groups, each -> encoder.bytes(each.bits().toByteArray()));
        for (Target each : targets) {
            Role role = each.role == Role.STOPPED ? Role.ABSENT : each.role;
            encoder.number(role.ordinal()).number(groups.indexOf(each.groups));
            encoder.list(each.failedGates, encoder::text).number(each.isRetry ? 1 : 0);
        }
        coverage.forEach(each -> encoder.number(each.ordinal()));
        encoder.list(services, encoder::text).number(deployment == null ? 0 : 1);
        if (deployment != null) {
            encoder.number(deployment.allowsUntested() ? 1 : 0)
                    .number(deployment.deadline().toMillis());
            encoder.list(deployment.approvals(), stage -> encoder.number(stage));
            if (deployment.guardsOtherServices() || usesResults()) {
                encoder.number(deployment.guardsOtherServices() ? 1 : 0);
            }
        }
    }

    static RolloutDefinition decode(byte[] bytes) throws InvalidStateException {
        Decoder decoder = Decoder.begin(bytes).limitTexts();
        String starter = decoder.text();
        List<Item> items =
                decoder.list(decoder.number(), () -> new Item(decoder.entry(), decoder.value(), decoder.attributes()));
        List<String> stages = decoder.list(decoder.number("number of stages", MAX_STAGES), decoder::text);
        List<Target> targets = decoder.list(
                decoder.number(),
                () -> new Target(
                        decoder.origin(), (int) decoder.number("stage", stages.size() - 1), decoder.number() != 0));
        if (items.isEmpty() || stages.isEmpty() || items.stream().anyMatch(each -> SystemKeys.contains(each.key()))) {
            throw new InvalidStateException("a rollout needs stages, and changes only the keys of clients");
        }
        Duration soak = Duration.ofMillis(decoder.number("soak time", MAX_SOAK.toMillis()));
        int tolerated = (int) decoder.number("number of tolerated members", Integer.MAX_VALUE);
        RolloutDefinition plain = new RolloutDefinition(starter, items, List.copyOf(stages), targets, soak, tolerated);
        return decoder.hasMore() ? plain.withUsers(decoder) : plain;
    }

    private RolloutDefinition withUsers(Decoder decoder) throws InvalidStateException {
        SortedMap<Integer, KeyEntry> equal = new TreeMap<>();
        for (long count = decoder.number(); count > 0; count--) {
            equal.put((int) decoder.number("index of a key", items.size() + equal.size()), decoder.entry());
        }
        List<UserGroups> groups = decoder.list(
                decoder.number("number of groups", targets.size()),
                () -> new UserGroups(BitSet.valueOf(decoder.bytes())));
        List<Target> described = new ArrayList<>();
        for (Target each : targets) {
            Role role = oneOf(List.of(Role.values()), "role", decoder);
            UserGroups own = oneOf(groups, "group", decoder);
            List<String> failed = List.copyOf(decoder.list(decoder.number(), decoder::text));
            described.add(new Target(each.origin, each.stage, each.hasGates, role, own, failed, decoder.number() != 0));
        }
        List<Coverage> known = decodeCoverage(decoder);
        List<String> named = decoder.list(decoder.number("number of services", MAX_SERVICES), decoder::text);
        Deployment rules = decoder.number() == 0
                ? null
                : new Deployment(
                        decoder.number() != 0,
                        Duration.ofMillis(decoder.number("deadline", MAX_DEADLINE.toMillis())),
                        decoder.list(decoder.number("number of approvals", MAX_STAGES), () ->
                                (int) decoder.number("stage", stages.size() - 1)),
                        decoder.hasMore() && decoder.number() != 0);
        List<Coverage> unneeded = decoder.hasMore() ? decodeJobs(decoder, described) : List.of();
        return new RolloutDefinition(
                starter, items, stages, described, soak, tolerated, equal, known, named, rules, unneeded);
    }

    /// Corrects the roles of the targets, and returns [#ifUnneeded].
    private List<Coverage> decodeJobs(Decoder decoder, List<Target> described) throws InvalidStateException {
        BitSet.valueOf(decoder.bytes()).stream()
                .filter(k -> k < described.size())
                .forEach(k -> described.set(k, described.get(k).in(described.get(k).stage, Role.STOPPED)));
        return decodeCoverage(decoder);
    }

    private List<Coverage> decodeCoverage(Decoder decoder) throws InvalidStateException {
        return decoder.list(items.size(), () -> oneOf(List.of(Coverage.values()), "coverage", decoder));
    }

    private static <T> T oneOf(List<T> values, String name, Decoder decoder) throws InvalidStateException {
        return values.get((int) decoder.number(name, values.size() - 1));
    }
}
