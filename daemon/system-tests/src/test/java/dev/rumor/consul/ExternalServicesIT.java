package dev.rumor.consul;

import static dev.rumor.TestCommands.cli;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rumor.backup.BackupFiles;
import dev.rumor.client.security.ClusterSecrets;
import dev.rumor.client.security.Token;
import dev.rumor.consul.AgentClient.Answer;
import dev.rumor.daemon.DaemonNode;
import java.io.IOException;
import java.io.InputStream;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("discovery")
class ExternalServicesIT {

    private static final String REGISTER = "catalog/register";
    private static final String DEREGISTER = "catalog/deregister";
    private static final String HEALTH = "health/service/ledger";
    private static final String LEDGER = "'Service':{'Service':'ledger','Port':5432}";

    private final Map<String, DaemonNode> daemons = new HashMap<>();

    @TempDir
    private Path directory;

    @AfterEach
    void stop() {
        daemons.values().forEach(DaemonNode::close);
    }

    private AgentClient start(String name, String... settings) throws IOException {
        Stream<String> all =
                Stream.concat(Stream.of(settings), Stream.of("name=" + name, "data-dir=" + directory.resolve(name)));
        daemons.put(name, AgentClient.startDaemon(all.toArray(String[]::new)));
        AgentClient agent = AgentClient.whenReady(daemons.get(name));
        await().until(() -> agent.get(HEALTH).status() == 200);
        return agent;
    }

    private static String seeds(AgentClient seed) {
        return "seeds=" + seed.get("status/leader").json().asString();
    }

    private static String onDb(String fields) {
        return "{'Node':'db','Address':'127.0.0.9'," + fields + "}";
    }

    private static void assertRefused(Answer answer, int status, String reason) {
        assertThat(answer.body()).contains(reason);
        assertThat(answer.status()).isEqualTo(status);
    }

    @Test
    void longNotesAreCut() throws IOException {
        AgentClient agent = start("n1");
        agent.put(REGISTER, onDb(LEDGER + ",'Check':{'Name':'up','Notes':'" + "a".repeat(600) + "'}"));
        assertThat(agent.get(HEALTH).each("/Checks/0/Notes")).containsExactly("a".repeat(509) + "...");
    }

    @Test
    void aRegistrationIsReadAsItWasWritten() throws IOException {
        AgentClient agent = start("n1");
        String check =
                "'SkipNodeUpdate':true,'Check':{'Name':'up','ServiceID':'ledger','Definition':{'interval':'%s'}}";
        agent.put(REGISTER, onDb("'NodeMeta':{'zone':'a'},'TaggedAddresses':{'wan':'127.0.0.8'}"));
        agent.put(REGISTER, onDb(LEDGER + "," + check.formatted("90s")));

        Answer first = agent.get(HEALTH);
        assertThat(first.json().at("/0/Node/Meta")).hasToString("{\"zone\":\"a\"}");
        assertThat(first.json().at("/0/Node/TaggedAddresses")).hasToString("{\"wan\":\"127.0.0.8\"}");
        assertThat(first.json().at("/0/Checks")).hasSize(1);
        assertThat(first.each("/Checks/0/Definition/Interval")).containsExactly("1m30s");
        assertThat(agent.get("health/state/critical").each("/CheckID")).containsExactly("up");
        assertThat(agent.get("catalog/nodes").each("/Node")).containsExactly("db", "n1");
        assertThat(agent.get("agent/members").each("/Name")).containsExactly("n1");

        agent.put(REGISTER, onDb(LEDGER + "," + check.formatted("90s")));
        assertThat(agent.get(HEALTH)).isEqualTo(first);
        CompletableFuture<Answer> blocked = agent.send("GET", HEALTH + "?index=" + first.index(), "");
        agent.put(REGISTER, onDb(check.formatted("0.5s")));
        assertThat(blocked.join().each("/Checks/0/Definition/Interval")).containsExactly("500ms");

        agent.put(DEREGISTER, "{'Node':'DB','CheckID':'up'}");
        assertThat(agent.get(HEALTH + "?passing").json()).hasSize(1);
        agent.put(DEREGISTER, "{'Node':'db','ServiceID':'ledger'}");
        assertThat(agent.get("catalog/node/db").json().get("Services")).isEmpty();
        agent.put(DEREGISTER, "{'Node':'db'}");
        assertThat(agent.get("catalog/nodes").each("/Node")).containsExactly("n1");
    }

    @Test
    void itOutlivesItsWriterAndARestartAndIsPartOfABackup() throws IOException {
        AgentClient first = start("n1");
        first.put(REGISTER, onDb(LEDGER));
        AgentClient second = start("n2", seeds(first));
        cli(daemons.get("n1").rumor(), "leave");
        await().until(() -> second.get("catalog/nodes").each("/Node").equals(List.of("db", "n2")));
        daemons.remove("n2").close();

        AgentClient restarted = start("n2");
        assertThat(restarted.get(HEALTH + "?passing").each("/Node/Node")).containsExactly("db");
        String backup = directory.resolve("backup").toString();
        cli(daemons.get("n2").rumor(), "backup", backup);
        restarted.put(DEREGISTER, "{'Node':'db'}");
        assertThat(restarted.get(HEALTH).json()).isEmpty();

        new BackupFiles(() -> "n3", InputStream.nullInputStream())
                .restore(Path.of(backup), directory.resolve("n3"), "n3", false, (_, _) -> {});
        assertThat(start("n3").get(HEALTH).each("/Service/Port")).containsExactly("5432");
    }

    @Test
    void membersThatWereApartMergeTheirChanges() throws IOException {
        AgentClient first = start("n1");
        first.put(REGISTER, onDb("'Service':{'Service':'ledger','ID':'old'}"));
        AgentClient second = start("n2", seeds(first));
        daemons.remove("n1").close();
        second.put(REGISTER, onDb(LEDGER));
        daemons.remove("n2").close();
        AgentClient remover = start("n1");
        remover.put(DEREGISTER, "{'Node':'db'}");
        assertThat(remover.get(HEALTH).json()).isEmpty();

        for (AgentClient each : List.of(remover, start("n2", seeds(remover)))) {
            await().until(() -> each.get(HEALTH).each("/Service/ID").equals(List.of("ledger")));
            assertThat(each.get(HEALTH).each("/Node/Address")).containsExactly("127.0.0.9");
        }
    }

    @Test
    void aMemberKeepsItsNameAndHidesAnOlderNode() throws IOException {
        AgentClient first = start("n1");
        first.put(REGISTER, onDb(LEDGER));
        start("DB", seeds(first));
        await().until(() -> first.get(HEALTH).json().isEmpty());
        daemons.remove("DB").close();
        await().until(() -> first.get("agent/members").each("/Status").contains("4"));

        assertRefused(first.tryPut(REGISTER, onDb(LEDGER)), 400, "'DB' is a member");
        assertRefused(first.tryPut(DEREGISTER, "{'Node':'N1'}"), 400, "'n1' is a member");
        cli(daemons.get("n1").rumor(), "evict", "DB", "--yes");
        await().until(() -> first.get(HEALTH).each("/Node/Node").equals(List.of("db")));
    }

    @Test
    void aChangeNeedsTheRightsForTheNodeAndForEachAffectedService() throws IOException {
        Token admin = Token.generate("ops", Token.Trust.ofKeys(List.of()));
        AgentClient agent = start(
                "n1",
                "consul-loopback-rights=external D* register ledger discover ledger",
                "access-file=" + Files.writeString(directory.resolve("access"), "ops admin\nops token " + admin.id()),
                "secret-file=" + Files.writeString(directory.resolve("secret"), ClusterSecrets.generate()));
        String id = "'ID':'40e4a748-2192-161a-0510-9bf59fe950b5'";
        agent.put(
                REGISTER + "?token=" + URLEncoder.encode(admin.bearer(), UTF_8),
                onDb(id + ",'Service':{'Service':'pay'},'Check':{'Name':'c','ServiceID':'pay'}"));
        agent.put(REGISTER, onDb(id + "," + LEDGER));

        assertRefused(agent.tryPut(REGISTER, "{'Node':'x','Address':'x'}"), 403, "'external' for 'x'");
        assertRefused(agent.tryPut(DEREGISTER, "{'Node':'x'}"), 403, "'external' for 'x'");
        Stream.of(
                        "'Service':{'Service':'pay','ID':'new'}",
                        "'Service':{'Service':'ledger','ID':'PAY'}",
                        "'Check':{'Name':'node'}",
                        "'Check':{'Name':'new','ServiceID':'pay'}",
                        "'Check':{'Name':'c','ServiceID':'ledger'}",
                        "'Address':'127.0.0.8'",
                        "'Node':'db2'")
                .forEach(each ->
                        assertRefused(agent.tryPut(REGISTER, onDb(id + "," + each)), 403, "'register' for 'pay'"));
        Stream.of("'ServiceID':'pay'", "'CheckID':'c'", "'CheckID':''")
                .forEach(each -> assertRefused(agent.tryPut(DEREGISTER, onDb(each)), 403, "'register' for 'pay'"));
        assertThat(agent.get("catalog/node/db").body()).contains("ledger").doesNotContain("pay");
        assertThat(agent.get("health/node/db").json()).isEmpty();
    }

    @Test
    void anInvalidRequestChangesNothing() throws IOException {
        AgentClient agent = start("n1");
        String checks =
                IntStream.range(0, 17).mapToObj(k -> "{'Name':'c" + k + "'}").collect(Collectors.joining(","));
        Map.of(
                        "'Node':'a/b'",
                        "the name of a node",
                        "'Address':'0.0.0.0'",
                        "needs an address",
                        "'Address':'db:5432'",
                        "without a port",
                        "'ID':'7'",
                        "UUID",
                        "'Check':{'Name':'serfHealth'}",
                        "only members",
                        "'Check':{'Name':'c','ServiceID':'other'}",
                        "does not have",
                        "'Check':{'Name':'c','Node':'other'}",
                        "'Node' of a check",
                        "'Checks':[" + checks + "]",
                        "17, but the limit is 16")
                .forEach((fields, reason) ->
                        assertRefused(agent.tryPut(REGISTER, onDb(LEDGER + "," + fields)), 400, reason));
        assertRefused(agent.tryPut(REGISTER, onDb("'Datacenter':'dc2'")), 500, "No path to datacenter");
        assertRefused(agent.tryPut(DEREGISTER, onDb("'Service':'ledger'")), 400, "'Service' is not supported");
        assertThat(agent.get("catalog/nodes").each("/Node")).containsExactly("n1");
    }

    @Test
    void aRepeatedRegistrationHasTheSamePortableIndexAtAMemberThatMissedTheFirst() throws IOException {
        AgentClient first = start("n1", "consul-indexes=portable");
        for (int k = 0; k < 2; k++) {
            first.put(REGISTER, onDb(LEDGER + ",'Check':{'Name':'up','ServiceID':'ledger'}"));
        }
        AgentClient second = start("n2", "consul-indexes=portable", seeds(first));
        await().until(() -> second.get(HEALTH).json().size() == 1);

        Answer answer = first.get(HEALTH);
        assertThat(second.get(HEALTH + "?wait=1ms&index=" + answer.index())).isEqualTo(answer);
    }

    @Test
    void aFullNodeStillAcceptsAStatusAndARemoval() throws IOException {
        AgentClient agent = start("n1", "key-capacity=1MiB");
        agent.put(REGISTER, onDb("'Check':{'Name':'up','Status':'passing'}"));
        String large = "'Check':{'Name':'c','Definition':{'Body':'" + "x".repeat(16_000) + "'}}";

        assertThat(IntStream.range(0, 100)
                        .mapToObj(k -> agent.tryPut(REGISTER, onDb(large + ",'Node':'db" + k + "'")))
                        .filter(answer -> answer.status() != 200)
                        .findFirst()
                        .orElseThrow()
                        .body())
                .contains("capacity");
        agent.put(REGISTER, onDb("'Check':{'Name':'up','Status':'critical'}"));
        agent.put(DEREGISTER, "{'Node':'db0'}");
        agent.put(REGISTER, onDb(large));
    }
}
