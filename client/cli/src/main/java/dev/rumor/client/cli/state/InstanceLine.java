package dev.rumor.client.cli.state;

import dev.rumor.client.CheckStatus;
import dev.rumor.client.ServiceDefinition;
import dev.rumor.client.ServiceInstance;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/// The template of `rumor watch --line`. Ids, tags and metadata have no placeholder: they are free text, with
/// which a registration could add directives to the configuration of a load balancer.
@NullMarked
public record InstanceLine(String template) {

    private static final Pattern PLACEHOLDER = Pattern.compile("\\{(\\w+)}");

    private static final Map<String, Function<ServiceInstance, Object>> FIELDS = Map.of(
            "endpoint", InstanceLine::endpoint,
            "address", ServiceInstance::address,
            "port", ServiceInstance::port,
            "weight", instance -> Math.max(1, weight(instance)),
            "member", instance -> instance.member().name());

    public static final String PLACEHOLDERS = "{endpoint}, {address}, {port}, {weight} and {member}";

    public InstanceLine {
        PLACEHOLDER.matcher(template).results().forEach(match -> field(match.group(1)));
    }

    private static Function<ServiceInstance, Object> field(String name) {
        Function<ServiceInstance, Object> field = FIELDS.get(name);
        if (field == null) {
            throw new IllegalArgumentException("unknown placeholder {" + name + "}: use " + PLACEHOLDERS);
        }
        return field;
    }

    public static int weight(ServiceInstance instance) {
        ServiceDefinition definition = instance.definition();
        return instance.status() == CheckStatus.WARNING ? definition.warningWeight() : definition.weight();
    }

    /// The instances that get a line. nginx refuses the weight 0, so such instances are left out. If no others remain,
    /// they get the weight 1: SRV clients use them too in this case.
    public List<ServiceInstance> select(List<ServiceInstance> healthy) {
        List<ServiceInstance> weighted =
                healthy.stream().filter(each -> weight(each) > 0).toList();
        return template.contains("{weight}") && !weighted.isEmpty() ? weighted : healthy;
    }

    String format(ServiceInstance instance) {
        return PLACEHOLDER
                .matcher(template)
                .replaceAll(match -> Matcher.quoteReplacement(
                        field(match.group(1)).apply(instance).toString()));
    }

    /// The address and the port as in a URL.
    public static String endpoint(ServiceInstance instance) {
        String host = instance.address().contains(":") ? "[" + instance.address() + "]" : instance.address();
        return instance.port() == 0 ? host : host + ":" + instance.port();
    }
}
