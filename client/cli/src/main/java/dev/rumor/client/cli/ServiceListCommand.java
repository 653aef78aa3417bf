package dev.rumor.client.cli;

import static dev.rumor.client.cli.common.CommandBuilder.positional;

import dev.rumor.client.CheckState;
import dev.rumor.client.CheckStatus;
import dev.rumor.client.RumorClient;
import dev.rumor.client.ServiceInstance;
import dev.rumor.client.ServiceLimits;
import dev.rumor.client.cli.common.CommandBuilder;
import dev.rumor.client.cli.common.Stdio;
import dev.rumor.client.cli.common.Table;
import dev.rumor.client.cli.state.InstanceLine;
import dev.rumor.client.json.ServiceJson;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Model.OptionSpec;

@NullMarked
final class ServiceListCommand extends ServiceCommand {

    private static final String[] DESCRIPTION = {
        "List the instances of all members.",
        "",
        "With --json, prints an array of objects with the keys name, id, member, address, port, status, "
                + "tags, meta, weight, member_tags, member_absent, external, checks and, if any, tagged_addresses.",
        ""
    };

    private static final int MAX_TAGS_WIDTH = 2048;

    private final OptionSpec tags = CommandBuilder.repeatable("--tag", "TAG", "Only instances with this tag.");
    private String name = "";
    private boolean onlyHealthy;

    ServiceListCommand(Stdio stdio) {
        super(stdio);
    }

    @Override
    CommandBuilder defineOwn() {
        return new CommandBuilder("list", this, DESCRIPTION)
                .parameter(
                        positional(0, "NAME", false, "Only this service."),
                        ServiceLimits::serviceName,
                        text -> name = text)
                .option(tags)
                .flag("--healthy", "Leave out critical instances.", on -> onlyHealthy = on);
    }

    @Override
    void run() {
        List<ServiceInstance> instances;
        try (RumorClient client = node.connect()) {
            instances = client.instances(name).stream()
                    .filter(each -> each.definition().tags().containsAll(CommandBuilder.values(tags)))
                    .filter(each -> each.isHealthy() || !onlyHealthy)
                    .toList();
        }
        if (json) {
            stdio.out().println(ServiceJson.instances(instances));
            return;
        }
        Table table = new Table().row("SERVICE", "ID", "MEMBER", "ADDRESS", "STATUS", "TAGS", "PROBLEMS");
        for (ServiceInstance each : instances) {
            table.row(
                    each.name(),
                    each.id(),
                    each.member().name() + (each.member().isExternal() ? " (external)" : ""),
                    InstanceLine.endpoint(each),
                    each.status().label(),
                    tagsOf(each),
                    problems(each));
        }
        table.print(stdio.out());
    }

    /// One instance with large tags would widen every row.
    private static String tagsOf(ServiceInstance instance) {
        List<String> all = instance.definition().tags();
        String text = String.join(",", all);
        return text.length() <= MAX_TAGS_WIDTH ? text : "(" + all.size() + ", see --json)";
    }

    private static String problems(ServiceInstance instance) {
        if (instance.member().isAbsent()) {
            return "the member is absent" + (instance.isPresumedHealthy() ? "; last known status" : "");
        }
        return Stream.concat(instance.checks().stream(), instance.member().checks().stream())
                .filter(check -> check.status() != CheckStatus.PASSING)
                .map(check -> problem(check, instance.member().isExternal() ? "node" : "member"))
                .collect(Collectors.joining("; "));
    }

    private static String problem(CheckState check, String host) {
        String subject =
                check.isDraining() ? "draining" : check.isMaintenance() ? "maintenance" : check.kind() + " check";
        String detail = check.isMaintenance() ? check.notes() : check.output();
        String owner = check.serviceId().isEmpty() ? " of the " + host : "";
        return subject + owner + (detail.isEmpty() ? "" : ": " + detail);
    }
}
