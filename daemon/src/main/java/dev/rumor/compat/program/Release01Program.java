package dev.rumor.compat.program;

import dev.rumor.client.RecordId;
import dev.rumor.client.Release01Client;
import dev.rumor.client.text.JsonObject;
import java.util.Set;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/// The deprecated options and JSON fields of release 0.1. The methods for JSON add the old fields to the object and
/// return it.
///
/// `dev.rumor.Rumor` and `dev.rumor.Config` belong here too, but programs import them by these names.
public final class Release01Program {

    private static final Set<String> COMMANDS_WITH_MESH = Set.of("daemon", "cluster", "simulate");

    private Release01Program() {}

    /// Adds the options that the command accepts and ignores.
    public static void addOptions(CommandSpec command) {
        if (COMMANDS_WITH_MESH.contains(command.name())) {
            command.addOption(OptionSpec.builder("--mesh")
                    .type(String.class)
                    .paramLabel("COUNT")
                    .hidden(true)
                    .build());
        }
    }

    /// For `simulate --json`.
    public static JsonObject addSimulationFields(JsonObject json, JsonObject timeToReach, long requests) {
        return json.put("coverage_ms", timeToReach).put("pulls", requests);
    }

    /// For the event `cluster` of `/v1/watch`.
    ///
    /// @param broadcast the number of records that were broadcast on the node
    public static JsonObject addClusterFields(JsonObject json, long stored, long broadcast) {
        return json.put("shown", stored).put("broadcast", broadcast);
    }

    /// For a member in the event `cluster`.
    public static JsonObject addMemberFields(JsonObject json, String reachability) {
        return json.put("liveness", Release01Client.liveness(reachability));
    }

    /// For the event `spread` of `/v1/watch`.
    public static JsonObject addSpreadFields(JsonObject json, RecordId id, JsonObject storedAfterMillis) {
        return Release01Client.addFields(json, id).put("at_ms", storedAfterMillis);
    }
}
