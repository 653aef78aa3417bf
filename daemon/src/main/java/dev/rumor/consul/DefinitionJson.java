package dev.rumor.consul;

import dev.rumor.client.CheckDefinition;
import dev.rumor.client.CheckStatus;
import dev.rumor.client.ServiceDefinition;
import java.time.Duration;
import java.util.List;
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
        for (String name : List.of("SuccessBeforePassing", "FailuresBeforeWarning", "FailuresBeforeCritical")) {
            if (json.integer(name) < 0 || json.integer(name) > 1) {
                throw new IllegalArgumentException("the field '" + name + "' must be 0 or 1: Rumor has no thresholds");
            }
        }
        json.refuseOthers(
                "Rumor has HTTP, TCP and TTL checks, and runs no scripts",
                ("ID CheckID Name ServiceID Notes Status DeregisterCriticalServiceAfter TTL TCP HTTP Interval Timeout"
                                + " Method Header Body TLSSkipVerify DisableRedirects OutputMaxSize Token")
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
        if (Stream.of(url.isEmpty(), address.isEmpty(), ttl.isZero())
                        .filter(isUnset -> !isUnset)
                        .count()
                != 1) {
            throw new IllegalArgumentException("a check needs exactly one of the fields HTTP, TCP and TTL");
        }
        if (!ttl.isZero()) {
            return CheckDefinition.ttl(ttl);
        }
        String method = json.text("Method");
        CheckDefinition check = url.isEmpty()
                ? CheckDefinition.tcp(address)
                : CheckDefinition.http(url)
                        .withMethod(method.isEmpty() ? "GET" : method.toUpperCase(Locale.ROOT))
                        .withHeaders(json.textsMap("Header"))
                        .withBody(json.text("Body"))
                        .withSkipVerify(json.flag("TLSSkipVerify"));
        Duration timeout = json.duration("Timeout");
        return (timeout.isZero() ? check : check.withTimeout(timeout)).withInterval(json.duration("Interval"));
    }
}
