package dev.rumor.contract;

import dev.rumor.client.CheckDefinition;
import dev.rumor.client.CheckStatus;
import dev.rumor.client.ErrorCode;
import dev.rumor.client.RumorClient;
import dev.rumor.client.ServiceDefinition;
import dev.rumor.client.text.JsonObject;
import dev.rumor.client.text.ServiceJson;
import dev.rumor.node.Rumor;
import java.net.http.HttpRequest.BodyPublishers;
import java.util.stream.Collectors;

/// The requests about services that all front ends have. Lists are JSON, and an exception has the field `code`.
interface ServiceFrontEnd {

    void register(String name, CheckDefinition check);

    boolean deregister(String id);

    void updateCheck(String id, CheckStatus status);

    void maintenance(String id, boolean enabled);

    String instances(String name);

    record Client(RumorClient client) implements ServiceFrontEnd {
        @Override
        public void register(String name, CheckDefinition check) {
            client.register(ServiceDefinition.of(name, 80).withCheck(check));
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
        public void register(String name, CheckDefinition check) {
            JsonObject fields = check.kind() == CheckDefinition.Kind.TTL
                    ? new JsonObject().put("ttl", check.ttl().toSeconds() + "s")
                    : new JsonObject().put(check.kind().label(), check.target()).put("interval", "10s");
            JsonObject service = new JsonObject().put("name", name).put("port", 80);
            send("POST", "instances", service.put("check", fields).toString());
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
        public void register(String name, CheckDefinition check) {
            JavaFrontEnds.call(rumor.register(ServiceDefinition.of(name, 80).withCheck(check))::join);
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
