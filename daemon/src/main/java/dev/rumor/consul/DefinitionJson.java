package dev.rumor.consul;

import dev.rumor.client.CheckDefinition;
import dev.rumor.client.CheckStatus;
import dev.rumor.client.ServiceDefinition;
import java.time.Duration;
import java.util.Locale;
import java.util.stream.Stream;

/// Reads Consul's definitions of services and checks. Each method throws an [IllegalArgumentException] with a
/// sentence for the user.
public final class DefinitionJson {

    private DefinitionJson() {}

    public static ServiceDefinition service(JsonFields json) {
        ServiceDefinition service = ServiceDefinition.of(json.text("Name"), json.integer("Port"))
                .withId(json.text("ID"))
                .withAddress(json.text("Address"))
                .withTags(json.texts("Tags"))
                .withMeta(json.textMap("Meta"))
                .withTagOverride(json.flag("EnableTagOverride"))
                .withChecks(Stream.concat(Stream.of(json.object("Check")), json.objects("Checks").stream())
                        .filter(check -> !check.isZero())
                        .map(DefinitionJson::check)
                        .toList());
        JsonFields weights = json.object("Weights");
        // An empty object is enough to request a sidecar.
        if (json.object("Connect").has("SidecarService")) {
            throw new IllegalArgumentException(
                    "the field 'SidecarService' is not supported: Rumor has no service mesh");
        }
        json.refuseOthers("a service has Name, ID, Address, Port, Tags, Meta, Weights, Check and Checks", "Token");
        return weights.isZero()
                ? service
                : service.withWeight(weights.integer("Passing")).withWarningWeight(weights.integer("Warning"));
    }

    public static CheckDefinition check(JsonFields json) {
        json.refuseOthers(
                "Rumor has HTTP, TCP, gRPC, TTL and script checks",
                ("ID CheckID Name ServiceID Notes Status DeregisterCriticalServiceAfter TTL TCP HTTP Interval Timeout"
                                + " Method Header Body TLSSkipVerify DisableRedirects OutputMaxSize Token GRPC Args"
                                + " GRPCUseTLS TCPUseTLS TLSServerName SuccessBeforePassing FailuresBeforeWarning"
                                + " FailuresBeforeCritical")
                        .split(" "));
        String status = json.text("Status");
        return ofKind(json)
                .withId(json.text(json.text("CheckID").isEmpty() ? "ID" : "CheckID"))
                .withName(json.text("Name"))
                .withServiceId(json.text("ServiceID"))
                .withNotes(json.text("Notes"))
                .withInitialStatus(status.isEmpty() ? CheckStatus.CRITICAL : CheckStatus.parse(status))
                .withDeregisterAfter(json.duration("DeregisterCriticalServiceAfter"));
    }

    private static CheckDefinition ofKind(JsonFields json) {
        String url = json.text("HTTP");
        String address = json.text("TCP");
        Duration ttl = json.duration("TTL");
        if (Stream.of(
                                url.isEmpty(),
                                address.isEmpty(),
                                ttl.isZero(),
                                json.text("GRPC").isEmpty(),
                                json.texts("Args").isEmpty())
                        .filter(isUnset -> !isUnset)
                        .count()
                != 1) {
            throw new IllegalArgumentException("a check needs exactly one of the fields HTTP, TCP, GRPC, TTL and Args");
        }
        if (!ttl.isZero()) {
            return CheckDefinition.ttl(ttl);
        }
        String method = json.text("Method");
        CheckDefinition check = !json.texts("Args").isEmpty()
                ? CheckDefinition.script(json.texts("Args"))
                : !json.text("GRPC").isEmpty()
                        ? CheckDefinition.grpc(json.text("GRPC")).withTls(json.flag("GRPCUseTLS"))
                        : url.isEmpty()
                                ? CheckDefinition.tcp(address).withTls(json.flag("TCPUseTLS"))
                                : CheckDefinition.http(url)
                                        .withMethod(method.isEmpty() ? "GET" : method.toUpperCase(Locale.ROOT))
                                        .withHeaders(json.textsMap("Header"))
                                        .withBody(json.text("Body"))
                                        .withFollowRedirects(!json.flag("DisableRedirects"));
        int warning = json.integer("FailuresBeforeWarning");
        int critical = Math.max(1, json.integer("FailuresBeforeCritical"));
        check = check.withSkipVerify(json.flag("TLSSkipVerify"))
                .withTlsServerName(json.text("TLSServerName"))
                .withSuccessesBeforePassing(Math.max(1, json.integer("SuccessBeforePassing")))
                .withFailuresBeforeCritical(critical)
                .withFailuresBeforeWarning(warning == 0 ? critical : warning);
        Duration timeout = json.duration("Timeout");
        return (timeout.isZero() ? check : check.withTimeout(timeout)).withInterval(json.duration("Interval"));
    }
}
