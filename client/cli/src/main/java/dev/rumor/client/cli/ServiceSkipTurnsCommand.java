package dev.rumor.client.cli;

import static dev.rumor.client.cli.common.CommandBuilder.positional;

import dev.rumor.client.RumorClient;
import dev.rumor.client.ServiceLimits;
import dev.rumor.client.cli.common.CommandBuilder;
import dev.rumor.client.cli.common.Stdio;
import dev.rumor.client.consumers.RestartRequest;
import dev.rumor.client.shared.ReaderText;
import dev.rumor.client.text.JsonObject;
import dev.rumor.client.text.Quantity;
import java.util.List;
import org.jspecify.annotations.NullMarked;

@NullMarked
final class ServiceSkipTurnsCommand extends ServiceCommand {
    private static final String[] DESCRIPTION = {
        "Let the jobs of a service restart it without turns for one minute.",
        "",
        "For emergencies: the jobs with 'restarts' neither wait nor drain, so requests can fail. Needs the right "
                + "admin. With --json, prints an object with the keys service and hosts.",
        ""
    };

    private String service = "";

    ServiceSkipTurnsCommand(Stdio stdio) {
        super(stdio);
    }

    @Override
    CommandBuilder defineOwn() {
        return new CommandBuilder("skip-turns", this, DESCRIPTION)
                .parameter(
                        positional(0, "NAME", true, "The name of the service."),
                        ServiceLimits::serviceName,
                        text -> service = text);
    }

    @Override
    void run() {
        try (RumorClient client = node.connect()) {
            List<String> hosts = client.skipTurns(service);
            print(
                    new JsonObject().put("service", service).put("hosts", hosts),
                    "for " + Quantity.format(RestartRequest.SKIP_TIME) + ", " + service + " restarts without turns on "
                            + ReaderText.abridge(hosts));
        }
    }
}
