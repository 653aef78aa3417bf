package dev.rumor.servicefiles;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import dev.rumor.api.Services;
import dev.rumor.client.CheckState;
import dev.rumor.client.CheckStatus;
import dev.rumor.client.ServiceLimits;
import dev.rumor.http.api.HttpTestClient;
import dev.rumor.node.AssembledNode;
import dev.rumor.node.Rumor;
import dev.rumor.node.TestNodes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

@Tag("discovery")
class ServiceDirectoryIT {

    @TempDir
    private Path directory;

    private final HttpTestClient http = new HttpTestClient();
    private final TestNodes nodes = new TestNodes(http::start);

    @AfterEach
    void closeAll() {
        http.close();
        nodes.close();
    }

    @Test
    void aBrokenOrRefusedFileKeepsItsServicesAndDoesNotBlockOthers() throws IOException {
        Rumor node = nodes.start("n1", Map.of());
        Services services = ServiceDirectory.servicesOf(AssembledNode.of(node).api());
        write("a.json", "\uFEFF{'service':{'name':'a'},\r\n'checks':[{'name':'c','service_id':'a','ttl':'1h'}]}");
        write("b.json", "# generated\n{'services':[{'name':'b'},]} // end");
        write(".#a.json", "lock");
        write("a.json~", "backup");
        try (ServiceDirectory files = open()) {
            files.load(services, false);
            awaitServices(node, "a", "b");
            write("a.json", "{'service':");
            write("b.json", "{'service':{'name':'own','check':{'interval':'1h','tcp':'" + node.address() + "'}}}");
            write("c.json", "{'service':{'name':'c'}}");
            files.load(services, false);
            awaitServices(node, "a", "b", "c");
            Files.delete(directory.resolve("a.json"));
            files.load(services, false);
            awaitServices(node, "b", "c");
        }
    }

    @Test
    void anOversizedFileAtTheStartKeepsTheStoredServicesAndDoesNotBlockOthers(@TempDir Path data) throws IOException {
        Map<String, String> settings =
                Map.of("ephemeral", "false", "data-dir", data.toString(), "services-dir", directory.toString());
        write("a.json", "{'service':{'name':'a','check':{'ttl':'1h'}},'check':{'name':'disk','ttl':'1h'}}");
        write("b.json", "{'service':{'name':'b'},'check':{'name':'load','ttl':'1h'}}");
        Rumor first = nodes.start("n1", settings);
        awaitServices(first, "a", "b");
        first.close();

        write("a.json", "{'services':[" + "{'name':'a'},".repeat(ServiceLimits.MAX_INSTANCES + 1) + "]}");
        write("c.json", "{'service':{'name':'c'}}");
        Rumor node = nodes.start("n1", settings);
        awaitServices(node, "a", "b", "c");
        Files.delete(directory.resolve("b.json"));
        awaitServices(node, "a", "c");
        assertThat(ServiceDirectory.servicesOf(AssembledNode.of(node).api())
                        .local()
                        .join()
                        .checks())
                .map(CheckState::id)
                .contains("disk", "service:a")
                .doesNotContain("load");
        Files.delete(directory.resolve("a.json"));
        awaitServices(node, "c");
    }

    @Test
    void anEmptyFileDefinesNothing() throws IOException {
        write("a.json", "{'service':{'name':'a'}}");
        write("b.json", "{'service':{'name':'b'}}");
        write("empty.json", "");
        write("mark.json", "\uFEFF");
        write("comment.json", "\uFEFF\r\n# generated\r\n");
        Rumor node = nodes.start("n1", Map.of("services-dir", directory.toString()));
        awaitServices(node, "a", "b");
    }

    @Test
    void anEmptiedFileKeepsItsServicesUntilAReload() throws IOException {
        Rumor node = nodes.start("n1", Map.of());
        Services services = ServiceDirectory.servicesOf(AssembledNode.of(node).api());
        write("a.json", "{'service':{'name':'a'}}");
        write("b.json", "{'service':{'name':'b'}}");
        try (ServiceDirectory files = open()) {
            files.load(services, true);
            write("b.json", "\n");
            write("c.json", "{'service':{'name':'c'}}");
            assertThat(files.load(services, false)).singleElement().asString().contains("b.json has become empty");
            awaitServices(node, "a", "b", "c");

            assertThat(files.load(services, true)).isEmpty();
            awaitServices(node, "a", "c");
            assertThat(files.load(services, false)).isEmpty();
        }
    }

    @Test
    void theDaemonFollowsTheLinksOfAConfigMap() throws IOException {
        write("..1/web.json", "{'service':{'name':'old'}}");
        write("..2/web.json", "{'service':{'name':'new'}}");
        Path data = Files.createSymbolicLink(directory.resolve("..data"), Path.of("..1"));
        Files.createSymbolicLink(directory.resolve("web.json"), Path.of("..data/web.json"));
        Rumor node = nodes.start("n1", Map.of("services-dir", directory.toString()));
        awaitServices(node, "old");
        Path next = Files.createSymbolicLink(directory.resolve("..next"), Path.of("..2"));
        Files.move(next, data, StandardCopyOption.ATOMIC_MOVE);
        awaitServices(node, "new");
    }

    @Test
    void anInvalidFilePreventsTheStart() throws IOException {
        write("c.json", "{'services':[{'name':'web'},{'name':'web'}]}");
        assertThatThrownBy(this::open).hasMessageContainingAll("c.json", "its own id");
        write("b.json", "{'servcie':{'name':'web'}}");
        assertThatThrownBy(this::open).hasMessageContainingAll("b.json", "'servcie'");
        write("a.hcl", "service {}");
        assertThatThrownBy(this::open).hasMessageContainingAll("a.hcl", "line 1: the name of a service");
    }

    @Test
    void theDirectoryOfAnAgentLoadsWithOneWarning() throws IOException {
        Rumor node = nodes.start("n1", Map.of());
        write("consul.hcl", "encrypt = 's3cret' \n acl { tokens { agent = 's3cret' } }");
        write("web.json", "{'log_level':'warn','node_meta':{'rack':'r4'},'service':[{'name':'web','port':80.0}]}");
        write("more.hcl", "services { name = 'a' } \n services { name = 'b' }");
        write("empty.hcl", "");
        write("consul.env", "A=b");
        write("old.json/db.json", "{'service':{'name':'db'}}");
        Logger log = (Logger) LoggerFactory.getLogger("agent directory");
        ListAppender<ILoggingEvent> lines = new ListAppender<>();
        lines.start();
        log.setLevel(Level.WARN);
        log.addAppender(lines);
        try (ServiceDirectory files = new ServiceDirectory(directory, log)) {
            files.follow(ServiceDirectory.servicesOf(AssembledNode.of(node).api()));
            awaitServices(node, "a", "b", "web");
            assertThat(files.reload().join()).isEmpty();
        }
        assertThat(lines.list)
                .singleElement()
                .asString()
                .contains("log_level (no counterpart)", "node_meta (use --tag)", "encrypt (use --secret-file)")
                .doesNotContain("s3cret");
    }

    @Test
    void aCheckFindsItsServiceInALaterFileAlthoughAThirdFileIsRefused() throws IOException {
        Services services = ServiceDirectory.servicesOf(
                AssembledNode.of(nodes.start("n1", Map.of())).api());
        write("a.hcl", "check { name = 'beat', service_id = 'web', ttl = '1h' }");
        write("b.hcl", "service { name = 'web' }");
        write("c.hcl", "check { name = 'disk', args = ['true'], interval = '1h' }");
        try (ServiceDirectory files = open()) {
            assertThat(files.load(services, false)).singleElement().asString().contains("c.hcl", "--check-scripts");
        }
        await().untilAsserted(() -> assertThat(services.local().join().checks())
                .extracting(each -> each.id() + " of " + each.serviceId())
                .containsExactly("beat of web"));
    }

    @Test
    void aScriptStopsWhileItsDirectoryIsMissing() throws IOException {
        Path files = directory.resolve("files");
        write("files/a.hcl", "service { name = 'a', check { args = ['true'], interval = '100ms' } }");
        Rumor node = nodes.start("n1", Map.of("services-dir", files.toString(), "check-scripts", "true"));
        awaitStatus(node, CheckStatus.PASSING);
        Path moved = Files.move(files, directory.resolve("moved"));
        awaitStatus(node, CheckStatus.CRITICAL);
        write("moved/refused.hcl", "check { name = 'b', service_id = 'missing', ttl = '1h' }");
        Files.move(moved, files);
        awaitStatus(node, CheckStatus.PASSING);
    }

    @Test
    void aNewServiceWaitsForItsSeparateCheck() throws IOException {
        Rumor node = nodes.start("n1", Map.of());
        Services services = ServiceDirectory.servicesOf(AssembledNode.of(node).api());
        write("a.hcl", "service { name = 'a' }");
        write("b.hcl", "service { name = 'b' }");
        write(
                "both.hcl",
                "check { name = 'a', service_id = 'a', ttl = '1h' }"
                        + " check { name = 'b', service_id = 'b', ttl = '1h' }");
        write("web.hcl", "service { name = 'web' }");
        write("script.hcl", "check { name = 'up', service_id = 'web', args = ['true'], interval = '1h' }");
        try (ServiceDirectory files = open()) {
            assertThat(files.load(services, false)).hasSize(2).allMatch(error -> error.contains("--check-scripts"));
            awaitServices(node, "a", "b");

            // A refused check does not block the changes of a service that is already registered.
            write("script.hcl", "check { name = 'up', service_id = 'a', args = ['true'], interval = '1h' }");
            write("a.hcl", "service { id = 'a', name = 'api' }");
            assertThat(files.load(services, false)).singleElement().asString().contains("script.hcl");
            awaitServices(node, "api", "b", "web");
        }
    }

    @Test
    void aScriptStopsAlthoughAnotherFileKeepsItsService() throws IOException {
        write("files/a.hcl", "service { name = 'a', check { args = ['true'], interval = '100ms' } }");
        write("files/b.hcl", "check { name = 'b', service_id = 'a', ttl = '1h', status = 'passing' }");
        Rumor node = nodes.start("n1", Map.of("services-dir", directory + "/files", "check-scripts", "true"));
        awaitStatus(node, CheckStatus.PASSING, CheckStatus.PASSING);
        Files.delete(directory.resolve("files/a.hcl"));
        awaitStatus(node, CheckStatus.PASSING, CheckStatus.CRITICAL);
    }

    private static void awaitStatus(Rumor node, CheckStatus... status) {
        Services services = ServiceDirectory.servicesOf(AssembledNode.of(node).api());
        await().untilAsserted(() -> assertThat(services.local().join().checks())
                .extracting(CheckState::status)
                .containsExactly(status));
    }

    private ServiceDirectory open() throws IOException {
        return new ServiceDirectory(directory, LoggerFactory.getLogger("rumor.n1"));
    }

    private void write(String name, String json) throws IOException {
        Files.createDirectories(directory.resolve(name).getParent());
        Files.writeString(directory.resolve(name), json.replace('\'', '"'));
    }

    private void awaitServices(Rumor node, String... names) {
        await().untilAsserted(() -> assertThat(
                        HttpTestClient.json(http.get(node, "/v1/services").body()))
                .extracting(instance -> instance.path("name").asString())
                .containsExactly(names));
    }
}
