package dev.rumor.client.cli;

import static dev.rumor.client.cli.common.CommandBuilder.named;
import static dev.rumor.client.cli.common.CommandBuilder.positional;

import dev.rumor.client.RumorClient;
import dev.rumor.client.ServiceDefinition;
import dev.rumor.client.ServiceLimits;
import dev.rumor.client.TaggedAddress;
import dev.rumor.client.cli.common.CommandBuilder;
import dev.rumor.client.cli.common.Stdio;
import dev.rumor.client.text.JsonObject;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Model.OptionSpec;

@NullMarked
final class ServiceAddCommand extends ServiceCommand {

    private static final String[] DESCRIPTION = {
        "Add or replace an instance of a service.",
        "",
        "The instance belongs to the node that receives the command, and remains after a restart. This node"
                + " runs the checks. An instance with a check is critical until the check has passed.",
        "",
        "With --json, prints an object with the keys name and id.",
        ""
    };

    private final OptionSpec tags = CommandBuilder.repeatable("--tag", "TAG", "A tag of the instance.");
    private final OptionSpec meta = CommandBuilder.repeatable("--meta", "NAME=VALUE", "Metadata of the instance.");
    private final OptionSpec addresses = CommandBuilder.repeatable(
            "--tagged-address", "NAME=ADDRESS", "A further address of the instance: HOST[:PORT] or a URL.");
    private final CheckOptions check = new CheckOptions();
    private String name = "";
    private String id = "";
    private String address = "";
    private int port = -1;
    private int weight = 1;

    ServiceAddCommand(Stdio stdio) {
        super(stdio);
    }

    @Override
    CommandBuilder defineOwn() {
        CommandBuilder command = new CommandBuilder("add", this, DESCRIPTION)
                .parameter(
                        positional(0, "NAME", true, "The name of the service."),
                        ServiceLimits::serviceName,
                        text -> name = text)
                .option(
                        named("--port", "PORT", "The port of the instance; 0 if it has none. Required."),
                        ServiceAddCommand::number,
                        value -> port = value)
                .option(
                        named("--address", "HOST", "The address of the instance. Default: the address of the node."),
                        text -> address = text)
                .option(
                        named("--id", "ID", "Distinguishes the instances of one node. Default: NAME."),
                        text -> id = text)
                .option(addresses)
                .option(tags)
                .option(meta)
                .option(
                        named("--weight", "N", "The weight for load balancers. Default: 1."),
                        ServiceAddCommand::number,
                        value -> weight = value);
        return check.addTo(command);
    }

    static Integer number(String text) {
        if (!text.matches("[0-9]{1,9}")) {
            throw new IllegalArgumentException("must be a whole number up to 65535, not '" + text + "'");
        }
        return Integer.valueOf(text);
    }

    @Override
    void run() {
        ServiceDefinition service = definition();
        try (RumorClient client = node.connect()) {
            client.register(service);
        }
        print(new JsonObject().put("name", name).put("id", service.id()), service.id() + " was added");
    }

    private ServiceDefinition definition() {
        if (port < 0) {
            throw usageError("add needs --port; use --port 0 for a service without a port");
        }
        try {
            return ServiceDefinition.of(name, port)
                    .withId(id)
                    .withAddress(address)
                    .withTags(CommandBuilder.values(tags))
                    .withTaggedAddresses(taggedAddresses())
                    .withMeta(pairs(meta))
                    .withWeight(weight)
                    .withChecks(check.definitions());
        } catch (IllegalArgumentException invalid) {
            throw usageError(String.valueOf(invalid.getMessage()));
        }
    }

    private Map<String, TaggedAddress> taggedAddresses() {
        Map<String, TaggedAddress> parsed = new TreeMap<>();
        pairs(addresses).forEach((tag, text) -> parsed.put(tag, taggedAddress(text)));
        return parsed;
    }

    /// A URL remains whole, because its readers expect the port in both places.
    private static TaggedAddress taggedAddress(String text) {
        Matcher parts = Pattern.compile("(?<scheme>.+?://)?(?<host>\\[.+]|[^:/]+)(:(?<port>\\d{1,9}))?(?<path>[/?].*)?")
                .matcher(text);
        if (!parts.matches() || parts.group("scheme") == null && parts.group("path") != null) {
            throw new IllegalArgumentException(
                    "--tagged-address needs HOST[:PORT] or a URL, with an IPv6 address in brackets, not '" + text
                            + "'");
        }
        String host = parts.group("scheme") == null ? parts.group("host").replaceAll("[\\[\\]]", "") : text;
        return new TaggedAddress(host, parts.group("port") == null ? 0 : number(parts.group("port")));
    }

    private Map<String, String> pairs(OptionSpec option) {
        Map<String, String> pairs = new TreeMap<>();
        for (String each : CommandBuilder.values(option)) {
            String[] parts = each.split("=", 2);
            if (parts.length < 2) {
                throw usageError(
                        option.longestName() + " must have the form " + option.paramLabel() + ", not '" + each + "'");
            } else if (pairs.put(parts[0], parts[1]) != null) {
                throw usageError(option.longestName() + " " + parts[0] + " is given more than once");
            }
        }
        return pairs;
    }
}
