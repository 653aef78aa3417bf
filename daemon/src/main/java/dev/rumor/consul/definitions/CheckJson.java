package dev.rumor.consul.definitions;

import static dev.rumor.consul.definitions.DefinitionJson.refuse;

import dev.rumor.client.CheckDefinition;
import dev.rumor.client.CheckStatus;
import dev.rumor.client.ServiceLimits;
import dev.rumor.consul.syntax.JsonFields;
import dev.rumor.net.CheckUrls;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/// Reads the definition of a check for [DefinitionJson].
enum CheckJson {
    /// The Consul API and service files.
    CONSUL,

    /// Rumor's own HTTP API.
    NATIVE;

    /// Consul ignores the fields that the kind of the check does not use.
    private static final String[] FIELDS = ("Interval Timeout Method Header Body DisableRedirects FollowRedirects"
                    + " TLSSkipVerify TLSServerName GRPCUseTLS TCPUseTLS H2PingUseTLS SuccessBeforePassing"
                    + " FailuresBeforeWarning FailuresBeforeCritical Shell OutputMaxSize ID Token CheckID Name"
                    + " ServiceID Notes Status DeregisterCriticalServiceAfter HTTP TCP GRPC TTL Args ScriptArgs Script")
            .split(" ");

    CheckDefinition read(JsonFields json) {
        refuseOtherKinds(json);
        DefinitionJson.requireDefaultNamespace(json);
        // A misspelt field would otherwise be reported as a missing one.
        json.refuseOthers("a check has no such option", FIELDS);
        List<CheckDefinition> kinds = kinds(json);
        if (kinds.size() != 1) {
            throw new IllegalArgumentException("a check needs exactly one of the fields HTTP, TCP, GRPC, TTL and Args");
        }
        CheckDefinition base = kinds.getFirst();
        String status = json.text("Status");
        return (base.kind() == CheckDefinition.Kind.TTL ? base : withRuns(base, json))
                .withId(json.text(json.text("CheckID").isEmpty() ? "ID" : "CheckID"))
                .withName(json.text("Name"))
                .withServiceId(json.text("ServiceID"))
                .withNotes(json.text("Notes"))
                .withInitialStatus(status.isEmpty() ? CheckStatus.CRITICAL : CheckStatus.parse(status))
                .withDeregisterAfter(json.duration("DeregisterCriticalServiceAfter"));
    }

    private static void refuseOtherKinds(JsonFields json) {
        refuse(json, "DockerContainerID", "use a script check that runs 'docker exec'");
        refuse(json, "OSService", "use a script check that asks the service manager");
        refuse(json, "UDP", "use a script check or a TTL check");
        refuse(json, "H2PING", "use a gRPC, HTTP or TCP check");
        refuse(json, "AliasService", "repeat the check of the other service");
        refuse(json, "AliasNode", "repeat the check of the other node");
    }

    private List<CheckDefinition> kinds(JsonFields json) {
        List<CheckDefinition> kinds = new ArrayList<>();
        if (json.isSet("HTTP")) {
            kinds.add(withCertificate(http(json), json));
        }
        if (json.isSet("TCP")) {
            kinds.add(withTls(CheckDefinition.tcp(json.text("TCP")), json, "TCPUseTLS"));
        }
        if (json.isSet("GRPC")) {
            kinds.add(withTls(CheckDefinition.grpc(json.text("GRPC")), json, "GRPCUseTLS"));
        }
        if (!json.duration("TTL").isZero()) {
            kinds.add(CheckDefinition.ttl(duration(json, "TTL")));
        }
        List<String> args = arguments(json);
        if (!args.isEmpty()) {
            kinds.add(CheckDefinition.script(args));
        }
        return kinds;
    }

    /// Files for early releases of Consul have a command line in `script`.
    private static List<String> arguments(JsonFields json) {
        List<String> args = json.texts(json.isSet("ScriptArgs") ? "ScriptArgs" : "Args");
        String line = json.text("Script");
        return args.isEmpty() && !line.isEmpty() ? List.of("/bin/sh", "-c", line) : args;
    }

    private CheckDefinition http(JsonFields json) {
        String method = json.text("Method");
        boolean follows = json.has("FollowRedirects") ? json.flag("FollowRedirects") : this == CONSUL;
        return CheckDefinition.http(CheckUrls.escape(json.text("HTTP")))
                .withMethod(method.isEmpty() ? "GET" : method.toUpperCase(Locale.ROOT))
                .withHeaders(json.textsMap("Header"))
                .withBody(json.text("Body"))
                .withFollowRedirects(follows && !json.flag("DisableRedirects"));
    }

    private static CheckDefinition withTls(CheckDefinition check, JsonFields json, String flag) {
        return json.flag(flag) ? withCertificate(check.withTls(true), json) : check;
    }

    private static CheckDefinition withCertificate(CheckDefinition check, JsonFields json) {
        return check.withSkipVerify(json.flag("TLSSkipVerify")).withTlsServerName(json.text("TLSServerName"));
    }

    private CheckDefinition withRuns(CheckDefinition check, JsonFields json) {
        Duration timeout = duration(json, "Timeout");
        int critical = threshold(json, "FailuresBeforeCritical", 1);
        return check.withInterval(interval(json))
                .withTimeout(timeout.isZero() ? check.timeout() : timeout)
                .withSuccessesBeforePassing(threshold(json, "SuccessBeforePassing", 1))
                .withFailuresBeforeCritical(critical)
                .withFailuresBeforeWarning(threshold(json, "FailuresBeforeWarning", critical));
    }

    /// Consul replaces an interval that is too short with one second.
    private Duration interval(JsonFields json) {
        Duration interval = duration(json, "Interval");
        if (!interval.isPositive()) {
            throw json.invalid("Interval", "must state the interval of the check, for example 10s");
        }
        return this == CONSUL && interval.compareTo(ServiceLimits.MIN_INTERVAL) < 0 ? Duration.ofSeconds(1) : interval;
    }

    /// A number counts as nanoseconds, but the author of a file means seconds by `10`.
    private static Duration duration(JsonFields json, String name) {
        Duration value = json.duration(name);
        if (json.line() != 0 && value.isPositive() && value.toMillis() == 0) {
            throw json.invalid(name, "needs a unit, as in \"10s\", and must be at least 1 ms");
        }
        return value;
    }

    private static int threshold(JsonFields json, String name, int ifZero) {
        return json.integer(name) == 0 ? ifZero : json.integer(name);
    }
}
