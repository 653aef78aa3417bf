package dev.rumor.client.cli;

import static dev.rumor.client.cli.common.CommandBuilder.positional;

import dev.rumor.client.ErrorCode;
import dev.rumor.client.RumorClient;
import dev.rumor.client.RumorException;
import dev.rumor.client.cli.common.CommandBuilder;
import dev.rumor.client.cli.common.Stdio;
import dev.rumor.client.text.JsonObject;
import org.jspecify.annotations.NullMarked;

@NullMarked
final class ServiceRemoveCommand extends ServiceCommand {

    private static final String[] DESCRIPTION = {
        "Remove an instance and its checks.",
        "",
        "Use the node at which the instance was added. With --json, prints an object with the key removed.",
        ""
    };

    private String id = "";

    ServiceRemoveCommand(Stdio stdio) {
        super(stdio);
    }

    @Override
    CommandBuilder defineOwn() {
        return new CommandBuilder("remove", this, DESCRIPTION)
                .parameter(positional(0, "ID", true, "The id of the instance."), text -> id = text);
    }

    @Override
    void run() {
        try (RumorClient client = node.connect()) {
            if (!client.deregister(id)) {
                throw RumorException.of(
                        ErrorCode.NOT_KNOWN,
                        "this node has no instance '" + id + "'; 'rumor service list' shows the ids and the members");
            }
        }
        print(new JsonObject().put("removed", id), id + " was removed");
    }
}
