package dev.rumor.client.cli;

import static dev.rumor.client.cli.common.CommandBuilder.named;
import static dev.rumor.client.cli.common.CommandBuilder.positional;

import dev.rumor.client.CheckDefinition;
import dev.rumor.client.RumorClient;
import dev.rumor.client.ServiceDefinition;
import dev.rumor.client.ServiceLimits;
import dev.rumor.client.cli.common.CommandBuilder;
import dev.rumor.client.cli.common.Stdio;
import dev.rumor.client.text.JsonObject;
import dev.rumor.client.text.Quantity;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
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
    private final List<CheckDefinition> checks = new ArrayList<>();
    private String name = "";
    private String id = "";
    private String address = "";
    private int port = -1;
    private int weight = 1;
    private @Nullable Duration interval;
    private @Nullable Duration timeout;

    ServiceAddCommand(Stdio stdio) {
        super(stdio);
    }

    @Override
    CommandBuilder define() {
        return new CommandBuilder("add", this, DESCRIPTION)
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
                        text -> text,
                        text -> address = text)
                .option(
                        named("--id", "ID", "Distinguishes the instances of one node. Default: NAME."),
                        text -> text,
                        text -> id = text)
                .option(tags)
                .option(meta)
                .option(
                        named("--weight", "N", "The weight for load balancers. Default: 1."),
                        ServiceAddCommand::number,
                        value -> weight = value)
                .option(
                        named("--check-http", "URL", "Passing if a GET of this URL has a status of 2xx."),
                        CheckDefinition::http,
                        check -> checks.add(check))
                .option(
                        named("--check-tcp", "HOST:PORT", "Passing if this address accepts a connection."),
                        CheckDefinition::tcp,
                        check -> checks.add(check))
                .option(
                        named("--check-ttl", "DURATION", "Critical after this time without 'rumor service report'."),
                        text -> CheckDefinition.ttl(Quantity.parseTtl(text)),
                        check -> checks.add(check))
                .option(
                        named("--interval", "DURATION", "The time between HTTP or TCP checks. Default: 10s."),
                        Quantity::parseTtl,
                        time -> interval = time)
                .option(
                        named("--check-timeout", "DURATION", "The time limit of an HTTP or TCP check. Default: 10s."),
                        Quantity::parseTimeout,
                        time -> timeout = time);
    }

    private static Integer number(String text) {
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
        boolean connects = checks.stream().anyMatch(check -> check.kind() != CheckDefinition.Kind.TTL);
        if (port < 0) {
            throw usageError("add needs --port; use --port 0 for a service without a port");
        } else if (checks.size() > 1) {
            throw usageError("use only one of --check-http, --check-tcp and --check-ttl, or use a service file");
        } else if (!connects && (interval != null || timeout != null)) {
            throw usageError("--interval and --check-timeout need --check-http or --check-tcp");
        }
        try {
            return ServiceDefinition.of(name, port)
                    .withId(id)
                    .withAddress(address)
                    .withTags(CommandBuilder.values(tags))
                    .withMeta(metadata())
                    .withWeight(weight)
                    .withChecks(checks.stream().map(this::withTimes).toList());
        } catch (IllegalArgumentException invalid) {
            throw usageError(String.valueOf(invalid.getMessage()));
        }
    }

    private CheckDefinition withTimes(CheckDefinition check) {
        return check.withInterval(interval == null ? check.interval() : interval)
                .withTimeout(timeout == null ? check.timeout() : timeout);
    }

    private Map<String, String> metadata() {
        Map<String, String> pairs = new TreeMap<>();
        for (String each : CommandBuilder.values(meta)) {
            String[] parts = each.split("=", 2);
            if (parts.length < 2) {
                throw usageError("--meta must have the form NAME=VALUE, not '" + each + "'");
            } else if (pairs.put(parts[0], parts[1]) != null) {
                throw usageError("--meta " + parts[0] + " is given more than once");
            }
        }
        return pairs;
    }
}
