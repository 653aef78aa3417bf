package dev.rumor.wire.entries;

import dev.rumor.client.CheckDefinition;
import dev.rumor.client.CheckState;
import dev.rumor.client.CheckStatus;
import dev.rumor.client.ServiceDefinition;
import dev.rumor.client.internal.Contents;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// An instance of a service with its checks, or the tags and checks of a member. It is one system entry.
///
/// @param service without checks; null for the member itself
@NullMarked
public record Registration(
        @Nullable ServiceDefinition service, boolean isFromFile, Map<String, String> memberTags, List<Check> checks) {

    /// A member without tags and checks, which needs no entry.
    public static final Registration PLAIN_MEMBER = new Registration(null, false, Map.of(), List.of());

    /// @param definition null for maintenance, and if this node cannot decrypt it
    /// @param isSeparate whether the check is not part of the definition of its service
    public record Check(
            CheckState state, @Nullable CheckDefinition definition, boolean isSeparate, boolean isFromFile) {

        public String id() {
            return state.id();
        }

        public Check withResult(CheckStatus status, String output) {
            CheckState changed = new Contents.OfCheckState(
                            id(), state.name(), state.kind(), status, state.notes(), output, state.serviceId())
                    .result();
            return new Check(changed, definition, isSeparate, isFromFile);
        }
    }

    public Registration {
        checks = checks.stream().sorted(Comparator.comparing(Check::id)).toList();
    }

    /// Empty for the member itself.
    public String id() {
        return service == null ? "" : service.id();
    }

    /// Empty for the member itself.
    public String serviceName() {
        return service == null ? "" : service.name();
    }

    public List<CheckState> states() {
        return checks.stream().map(Check::state).toList();
    }

    public Optional<Check> check(String id) {
        return checks.stream().filter(each -> each.id().equals(id)).findAny();
    }

    /// Adds the check, or replaces the one with its id.
    public Registration with(Check check) {
        Stream<Check> others = checks.stream().filter(each -> !each.id().equals(check.id()));
        return withChecks(Stream.concat(others, Stream.of(check)));
    }

    public Registration without(Predicate<Check> isRemoved) {
        return withChecks(checks.stream().filter(isRemoved.negate()));
    }

    private Registration withChecks(Stream<Check> changed) {
        return new Registration(service, isFromFile, memberTags, changed.toList());
    }
}
