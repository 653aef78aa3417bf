package dev.rumor.client.cli.watch;

import static dev.rumor.client.cli.common.CommandBuilder.named;

import dev.rumor.client.ConnectOptions;
import dev.rumor.client.ServiceInstance;
import dev.rumor.client.ServiceLimits;
import dev.rumor.client.ServiceWatch;
import dev.rumor.client.cli.common.CommandBuilder;
import dev.rumor.client.cli.common.NodeOptions;
import dev.rumor.client.cli.common.Output;
import dev.rumor.client.cli.state.InstanceLine;
import dev.rumor.client.cli.state.InstanceList;
import dev.rumor.client.cli.state.KeyState;
import dev.rumor.client.cli.state.KeyStateReader;
import dev.rumor.client.json.ServiceJson;
import dev.rumor.client.text.TerminalText;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;

/// The options of `watch` that follow a service. For `--write` and `--exec`, the healthy instances are the
/// value of one key, so all rules for files and commands apply.
@NullMarked
final class ServiceWatchOptions {

    private static final String FILE = "instances";

    private final OptionSpec tags =
            CommandBuilder.repeatable("--tag", "TAG", "With --service: only instances with this tag.");
    private String name = "";
    private @Nullable InstanceLine line;

    CommandBuilder addTo(CommandBuilder command) {
        String lineHelp = "With --service: the text for each instance, with " + InstanceLine.PLACEHOLDERS
                + ". Default: {endpoint}, which is the address and the port.";
        return command.option(
                        named("--service", "NAME", "Follow the healthy instances of a service instead of keys."),
                        ServiceLimits::serviceName,
                        text -> name = text)
                .option(tags)
                .option(named("--line", "TEMPLATE", lineHelp), InstanceLine::new, value -> line = value);
    }

    boolean areUsed() {
        return !name.isEmpty();
    }

    void check(boolean selectsKeys, boolean json, CommandSpec spec) {
        if (areUsed() && selectsKeys) {
            throw new ParameterException(spec.commandLine(), "--service cannot be combined with PREFIX and --from");
        } else if (!areUsed() && (line != null || !CommandBuilder.values(tags).isEmpty())) {
            throw new ParameterException(spec.commandLine(), "--tag and --line need --service");
        } else if (json && line != null) {
            throw new ParameterException(spec.commandLine(), "--line cannot be combined with --json");
        }
    }

    String name() {
        return name;
    }

    String prefix() {
        return "service:" + name + "/";
    }

    ServiceWatch open(NodeOptions node, ConnectOptions options, Consumer<String> log) {
        return ServiceWatch.open(name, node.addresses(), options, log);
    }

    /// Prints a line for each change, until the watch ends.
    void print(ServiceWatch watch, boolean json, Output out) {
        String previous = "";
        while (watch.hasNext()) {
            List<ServiceInstance> healthy = select(watch.next());
            String text = json ? ServiceJson.instances(healthy) : text(healthy);
            if (!text.equals(previous)) {
                out.println(text);
                out.flush();
            }
            previous = text;
        }
    }

    private String text(List<ServiceInstance> healthy) {
        String all = healthy.isEmpty()
                ? "(no healthy instance)"
                : lines(healthy).map(InstanceList.Line::text).collect(Collectors.joining(" "));
        return name + "  " + TerminalText.escape(all);
    }

    KeyStateReader states(ServiceWatch watch) {
        return KeyStateReader.start(publish -> watch.forEachRemaining(all -> publish.accept(state(all))));
    }

    private KeyState state(List<ServiceInstance> all) {
        return KeyState.of(new InstanceList(prefix() + FILE, lines(select(all)).toList()));
    }

    private List<ServiceInstance> select(List<ServiceInstance> all) {
        return all.stream()
                .filter(each -> each.isHealthy() && each.definition().tags().containsAll(CommandBuilder.values(tags)))
                .toList();
    }

    private Stream<InstanceList.Line> lines(List<ServiceInstance> instances) {
        InstanceLine template = line == null ? new InstanceLine("{endpoint}") : line;
        return template.select(instances).stream().map(each -> InstanceList.Line.of(each, template));
    }
}
