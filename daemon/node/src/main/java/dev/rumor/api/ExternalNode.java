package dev.rumor.api;

import dev.rumor.client.CheckState;
import dev.rumor.client.ServiceDefinition;
import dev.rumor.client.ServiceLimits;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/// A host without a daemon, such as a managed database. The constructors in this file throw an
/// [IllegalArgumentException] with a sentence for the user.
///
/// @param id a UUID, or empty
public record ExternalNode(
        String name, String id, String address, Map<String, String> taggedAddresses, Map<String, String> meta) {

    private static final Pattern NAME = Pattern.compile("[\\w.:-]{1,253}");
    private static final Pattern ID = Pattern.compile("|\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");

    /// A check whose status a client has stated.
    ///
    /// @param definition a JSON object in Consul's format. Rumor only returns it, and never runs it
    public record Check(CheckState state, String definition) {

        public static final String KIND = "stated";

        public Check {
            require(!state.id().isEmpty(), "a check needs an id or a name");
            require(!state.id().equalsIgnoreCase("serfHealth"), "only members have the check 'serfHealth'");
            for (String text : List.of(state.id(), state.name(), state.serviceId())) {
                require(
                        text.length() <= ServiceLimits.MAX_VALUE && text.chars().noneMatch(Character::isISOControl),
                        "the ids and the name of a check have at most " + ServiceLimits.MAX_VALUE
                                + " characters, and no control characters");
            }
            ServiceLimits.notes(state.notes());
            require(
                    definition.length() <= ServiceLimits.MAX_TOTAL,
                    "the definition of a check has " + definition.length() + " characters, but the limit is "
                            + ServiceLimits.MAX_TOTAL);
        }
    }

    /// Adds or replaces the named parts. The other instances and checks of the node remain.
    ///
    /// @param keepsNode whether an existing node stays as it is. Only then can the address be empty
    /// @param service without checks
    public record Update(
            ExternalNode node, boolean keepsNode, Optional<ServiceDefinition> service, List<Check> checks) {}

    public ExternalNode(
            String name, String id, String address, Map<String, String> taggedAddresses, Map<String, String> meta) {
        require(ID.matcher(id).matches(), "the id of a node must be a UUID");
        this.name = parseName(name);
        this.id = id;
        this.address = likeService("address", any -> any.withAddress(address)).address();
        this.taggedAddresses = likeService("tagged addresses", any -> any.withMeta(taggedAddresses))
                .meta();
        this.meta = likeService("metadata", any -> any.withMeta(meta)).meta();
    }

    public static String parseName(String name) {
        require(NAME.matcher(name).matches(), "the name of a node must be 1 to 253 of A-Z a-z 0-9 . _ : -");
        return name;
    }

    /// The fields of a node have the same limits and the same compact form as those of an instance.
    private static ServiceDefinition likeService(String field, UnaryOperator<ServiceDefinition> set) {
        try {
            return set.apply(ServiceDefinition.of("node", 0));
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("invalid " + field + " of the node: " + e.getMessage(), e);
        }
    }

    private static void require(boolean condition, String problem) {
        if (!condition) {
            throw new IllegalArgumentException(problem);
        }
    }
}
