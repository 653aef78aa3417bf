package dev.rumor.consul.definitions;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.rumor.api.ExternalNode.Check;
import dev.rumor.client.CheckState;
import dev.rumor.client.CheckStatus;
import dev.rumor.client.ServiceLimits;
import dev.rumor.client.internal.Contents;
import dev.rumor.consul.syntax.GoDuration;
import dev.rumor.consul.syntax.JsonBytes;
import dev.rumor.consul.syntax.JsonFields;
import dev.rumor.consul.syntax.JsonShape;
import java.time.Duration;
import java.util.List;
import tools.jackson.core.JsonGenerator;

/// Reads a check of an external node. Terraform compares its definition with the configuration, so the definition is
/// kept although it never runs. Unknown fields are ignored, as in Consul.
public final class StatedCheckJson {

    private static final int MAX_OUTPUT = 4096;

    private StatedCheckJson() {}

    /// @throws IllegalArgumentException with a sentence for the user
    public static Check read(JsonFields json, String node) {
        if (!json.text("Node").isEmpty() && !json.text("Node").equalsIgnoreCase(node)) {
            throw new IllegalArgumentException("the field 'Node' of a check must be empty or '" + node + "'");
        }
        if (!json.object("Definition").texts("ScriptArgs").isEmpty()) {
            throw new IllegalArgumentException("the check of an external node cannot have a script");
        }
        String status = json.text("Status");
        int[] output = json.text("Output").codePoints().limit(MAX_OUTPUT).toArray();
        CheckState state = new Contents.OfCheckState(
                        json.text(json.text("CheckID").isEmpty() ? "Name" : "CheckID"),
                        json.text("Name"),
                        Check.KIND,
                        status.isEmpty() ? CheckStatus.CRITICAL : CheckStatus.parse(status),
                        ServiceLimits.shortNotes(json.text("Notes")),
                        new String(output, 0, output.length),
                        json.text("ServiceID"))
                .result();
        return new Check(state, new String(JsonBytes.of(out -> copy(json.object("Definition"), out)), UTF_8));
    }

    /// Uses Consul's spelling, and leaves out zero values.
    private static void copy(JsonFields definition, JsonGenerator out) {
        out.writeStartObject();
        for (String name : List.of("HTTP", "Method", "Body", "TLSServerName", "TCP", "UDP", "GRPC", "H2PING")) {
            if (!definition.text(name).isEmpty()) {
                out.writeStringProperty(name, definition.text(name));
            }
        }
        for (String name : List.of("TLSSkipVerify", "DisableRedirects", "TCPUseTLS", "GRPCUseTLS", "H2PingUseTLS")) {
            if (definition.flag(name)) {
                out.writeBooleanProperty(name, true);
            }
        }
        for (String name : List.of("Interval", "Timeout", "DeregisterCriticalServiceAfter")) {
            Duration value = definition.duration(name);
            if (value.isPositive()) {
                out.writeStringProperty(name, GoDuration.format(value));
            }
        }
        if (!definition.textsMap("Header").isEmpty()) {
            out.writeName("Header");
            new JsonShape.MapOf<>(JsonShape.TEXTS).write(out, definition.textsMap("Header"));
        }
        out.writeEndObject();
    }
}
