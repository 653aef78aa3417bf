package dev.rumor.contract;

import dev.rumor.client.CheckDefinition;
import dev.rumor.client.CheckStatus;
import dev.rumor.client.RumorClient;
import dev.rumor.client.ServiceDefinition;
import dev.rumor.client.text.ServiceJson;
import dev.rumor.node.Rumor;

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
