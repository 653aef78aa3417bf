package dev.rumor.consul.migration;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.rumor.consul.migration.AgentConnection.Answer;
import dev.rumor.consul.migration.MigrationReport.Kind;
import dev.rumor.consul.syntax.JsonFields;
import java.io.IOException;
import java.net.URLEncoder;
import java.util.ArrayList;
import java.util.List;

/// Asks an agent for the things that its files do not show. An empty list counts only if no ACL can have shortened it.
public final class RunningAgent {

    static final String ENCRYPTED = "gossip encryption of the running agent";

    /// Consul's built-in policies `global-management` and `builtin/global-read-only`.
    private static final String READS_ALL = "00000000-0000-0000-0000-00000000000[12]";

    private static final String IN_MESH = "ServiceKind != \"\" or ServiceConnect.Native == true";

    private interface Question {
        void ask() throws IOException;
    }

    private final AgentConnection agent;
    private final MigrationReport report;
    private final List<String> protection = new ArrayList<>();
    private boolean seesAll;

    public RunningAgent(AgentConnection agent, MigrationReport report) {
        this.agent = agent;
        this.report = report;
    }

    /// Returns the signs that the agent is protected.
    public List<String> examine() {
        if (!ask("the protection of the agent", this::findProtection)) {
            protection.add("perhaps by settings that it did not show");
        }
        ask("sessions", this::findSessions);
        ask("mesh services", this::findMeshServices);
        return protection;
    }

    private boolean ask(String subject, Question question) {
        try {
            question.ask();
            return true;
        } catch (IOException | IllegalArgumentException failed) {
            report.add(Kind.UNKNOWN, subject + ": " + failed.getMessage());
            return false;
        }
    }

    /// Consul marks filtered lists only since 1.11, and not for anonymous requests, so the token must decide.
    private void findProtection() throws IOException {
        Answer token = agent.get("acl/token/self");
        seesAll = token.status() == 401 && new String(token.body(), UTF_8).contains("ACL support disabled");
        if (!seesAll) {
            seesAll = token.status() != 403 && readsAll(JsonFields.parse(token.content()));
            protection.add("ACLs of the running agent");
            return;
        }
        JsonFields self = JsonFields.parse(agent.get("agent/self").content());
        if (!self.object("Stats").object("serf_lan").text("encrypted").equals("false")) {
            protection.add(ENCRYPTED);
        }
        JsonFields settings = self.object("DebugConfig");
        if (agent.isProtected()
                || settings.isSet("HTTPSAddrs")
                || settings.isSet("VerifyOutgoing")
                || settings.object("TLS").object("InternalRPC").isSet("VerifyOutgoing")) {
            protection.add("TLS or a password of the running agent");
        }
    }

    /// Any further policy could deny something.
    private static boolean readsAll(JsonFields token) {
        return token.isSet("Policies")
                && !token.isSet("Roles")
                && token.objects("Policies").stream()
                        .allMatch(each -> each.text("ID").matches(READS_ALL));
    }

    private void findSessions() throws IOException {
        List<JsonFields> sessions = JsonFields.parseArray(read("session/list"));
        // The id of a session allows its destruction, so the report omits it.
        sessions.forEach(each -> report.add(
                Kind.PROBLEM,
                "the session '" + each.text("Name") + "' on " + each.text("Node")
                        + ": Rumor has no sessions or locks"));
        conclude("sessions in the datacenter: " + sessions.size());
    }

    private void findMeshServices() throws IOException {
        int count = 0;
        for (String name : JsonFields.parse(read("catalog/services")).names()) {
            if (JsonFields.parseArray(read("catalog/service/" + encode(name) + "?filter=" + encode(IN_MESH))).stream()
                    .anyMatch(each -> each.isSet("ServiceKind")
                            || each.object("ServiceConnect").flag("Native"))) {
                report.add(Kind.PROBLEM, "the service '" + name + "' is part of the mesh: Rumor has no service mesh");
                count++;
            }
        }
        conclude("mesh services in the datacenter: " + count);
    }

    private byte[] read(String path) throws IOException {
        Answer answer = agent.get(path);
        seesAll &= !answer.isFiltered();
        return answer.content();
    }

    private void conclude(String result) throws IOException {
        if (!seesAll) {
            throw new IOException("ACLs can hide some; set CONSUL_HTTP_TOKEN to a token whose only policy is"
                    + " global-management or builtin/global-read-only");
        }
        report.add(Kind.NOTE, result);
    }

    private static String encode(String text) {
        return URLEncoder.encode(text, UTF_8).replace("+", "%20");
    }
}
