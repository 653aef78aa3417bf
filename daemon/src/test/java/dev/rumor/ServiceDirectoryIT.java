package dev.rumor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.rumor.api.Services;
import dev.rumor.client.CheckState;
import dev.rumor.client.ServiceLimits;
import dev.rumor.http.api.HttpTestClient;
import dev.rumor.node.Rumor;
import dev.rumor.node.TestNodes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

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
        Services services = ServiceDirectory.servicesOf(node.host().api());
        write("a.json", "\uFEFF{'service':{'name':'a'},\r\n'checks':[{'name':'c','service_id':'a','ttl':'1h'}]}");
        write("b.json", "# generated\n{'services':[{'name':'b'},]} // end");
        write(".#a.json", "lock");
        write("a.json~", "backup");
        try (ServiceDirectory files = open()) {
            files.load(services);
            awaitServices(node, "a", "b");
            write("a.json", "{'service':");
            write("b.json", "{'service':{'name':'own','check':{'interval':'1h','tcp':'" + node.address() + "'}}}");
            write("c.json", "{'service':{'name':'c'}}");
            files.load(services);
            awaitServices(node, "a", "b", "c");
            Files.delete(directory.resolve("a.json"));
            files.load(services);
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
        assertThat(ServiceDirectory.servicesOf(node.host().api()).local().join().checks())
                .map(CheckState::id)
                .contains("disk", "service:a")
                .doesNotContain("load");
        Files.delete(directory.resolve("a.json"));
        awaitServices(node, "c");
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
                .extracting(instance -> instance.path("name").asText())
                .containsExactly(names));
    }
}
