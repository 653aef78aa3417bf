package dev.rumor.contract;

import dev.rumor.client.CheckDefinition;
import dev.rumor.client.CheckStatus;
import dev.rumor.client.ErrorCode;
import dev.rumor.client.RumorClient;
import dev.rumor.client.ServiceDefinition;
import dev.rumor.client.json.ServiceJson;
import dev.rumor.client.text.JsonObject;
import dev.rumor.node.Rumor;
import java.net.http.HttpRequest.BodyPublishers;
import java.util.stream.Collectors;

/// The requests about services that all front ends have. Lists are JSON, and an exception has the field `code`.
interface ServiceFrontEnd {

    void register(ServiceDefinition service);

    default void register(String name, CheckDefinition check) {
        register(ServiceDefinition.of(name, 80).withCheck(check));
    }

    boolean deregister(String id);

    void updateCheck(String id, CheckStatus status);

    void maintenance(String id, boolean enabled);

    String instances(String name);

    record Client(RumorClient client) implements ServiceFrontEnd {
        @Override
        public void register(ServiceDefinition service) {
            client.register(service);
        }

        @Override
        public boolean deregister(String id) {
            return client.deregister(id);
        }

        @Override
        public void updateCheck(String id, CheckStatus status) {
            client.updateCheck(id, status, "");
        }

        @Override
        public void maintenance(String id, boolean enabled) {
            client.maintenance(id, enabled, "");
        }

        @Override
        public String instances(String name) {
            return ServiceJson.instances(client.instances(name));
        }
    }

    record Http(HttpFrontEnd http) implements ServiceFrontEnd {
        private String send(String method, String path, String body) {
            return http.lines(http.request(path).method(method, BodyPublishers.ofString(body)))
                    .collect(Collectors.joining());
        }

        @Override
        public void register(ServiceDefinition service) {
            JsonObject addresses = new JsonObject();
            service.taggedAddresses()
                    .forEach((name, each) -> addresses.put(
                            name,
                            new JsonObject().put("address", each.address()).put("port", each.port())));
            JsonObject json = new JsonObject()
                    .put("name", service.name())
                    .put("port", service.port())
                    .put("tags", service.tags())
                    .put("tagged_addresses", addresses)
                    .put("checks", service.checks().stream().map(Http::json).toList());
            send("POST", "instances", json.toString());
        }

        private static JsonObject json(CheckDefinition check) {
            JsonObject json = new JsonObject().put("id", check.id()).put("name", check.name());
            String kind = check.kind().label();
            switch (check.kind()) {
                case TTL -> json.put(kind, check.ttl().toSeconds() + "s");
                case SCRIPT -> json.put("args", check.args());
                case HTTP -> json.put(kind, check.target());
                case TCP, GRPC -> json.put(kind, check.target()).put(kind + "_use_tls", check.usesTls());
            }
            if (check.followsRedirects()) {
                json.put("follow_redirects", true);
            }
            return json.put("interval", "10s")
                    .put("tls_server_name", check.tlsServerName())
                    .put("tls_skip_verify", check.skipVerify())
                    .put("success_before_passing", check.successesBeforePassing())
                    .put("failures_before_warning", check.failuresBeforeWarning())
                    .put("failures_before_critical", check.failuresBeforeCritical());
        }

        @Override
        public boolean deregister(String id) {
            try {
                send("DELETE", "instances/" + id, "");
                return true;
            } catch (FrontEnd.Failure failure) {
                if (failure.code != ErrorCode.NOT_KNOWN) {
                    throw failure;
                }
                return false;
            }
        }

        @Override
        public void updateCheck(String id, CheckStatus status) {
            send("PUT", "checks/" + id + "?status=" + status.label(), "");
        }

        @Override
        public void maintenance(String id, boolean enabled) {
            send(enabled ? "PUT" : "DELETE", "maintenance/" + id, "");
        }

        @Override
        public String instances(String name) {
            return send("GET", name.isEmpty() ? "services" : "services/" + name, "");
        }
    }

    record Embedded(Rumor rumor) implements ServiceFrontEnd {
        @Override
        public void register(ServiceDefinition service) {
            JavaFrontEnds.call(rumor.register(service)::join);
        }

        @Override
        public boolean deregister(String id) {
            return JavaFrontEnds.call(rumor.deregister(id)::join);
        }

        @Override
        public void updateCheck(String id, CheckStatus status) {
            JavaFrontEnds.call(rumor.updateCheck(id, status, "")::join);
        }

        @Override
        public void maintenance(String id, boolean enabled) {
            JavaFrontEnds.call(rumor.maintenance(id, enabled, "")::join);
        }

        @Override
        public String instances(String name) {
            return ServiceJson.instances(rumor.instances(name));
        }
    }
}
