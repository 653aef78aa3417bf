package dev.rumor.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rumor.client.security.Token;
import dev.rumor.deploy.ExternalTool;
import dev.rumor.docs.DocumentationPage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Builds a secured cluster on hosts that have their own network namespace and directory. Then runs the example
/// programs of the manual in that cluster.
@NullMarked
@Tag("guides")
class SecuredExamplesIT {

    /// In the notation of the manual.
    private static final String STEPS = """
        ops$ rumor init credentials --as ops --allow admin --token-file ops.token
        created credentials/cluster.secret
        created credentials/access
        created ops.token
        ops$ for host in n1 n2 n3; do scp -q credentials/* $host:; done
        n1$ rumor daemon --secret-file cluster.secret --access-file access --http 0.0.0.0:7500 \\
              --listen 10.0.0.1:7400 --seeds 10.0.0.1,10.0.0.2,10.0.0.3
        n2$ rumor daemon --secret-file cluster.secret --access-file access --http 0.0.0.0:7500 \\
              --listen 10.0.0.2:7400 --seeds 10.0.0.1,10.0.0.2,10.0.0.3
        n3$ rumor daemon --secret-file cluster.secret --access-file access --http 0.0.0.0:7500 \\
              --listen 10.0.0.3:7400 --seeds 10.0.0.1,10.0.0.2,10.0.0.3
        n1$ curl -s http://127.0.0.1:7500/ready
        ready
        ops$ export RUMOR_NODE=10.0.0.1,10.0.0.2 RUMOR_TOKEN_FILE=ops.token
        ops$ rumor doctor
        ok: no findings, 3 of 3 members answered
        ops$ rumor access grant ci --allow 'deploy shop/' --expires 90d > ci.token
        rumor: granted ci on 3 of 3 members
        ops$ mkdir -p config; printf 100 > config/rate
        ops$ rumor deploy config --prefix shop/ --prune --message 'first values' --token-file ci.token
        + shop/rate
        deploying 1 key
          nobody uses: shop/rate
        ...
        rollout 5c1f03ab52 completed
        ops$ rumor set shop/rate 0 --token-file ci.token --node 10.0.0.3
        rumor: permission denied: client 'ci' lacks the right 'set' for 'shop/rate'
        ops$ rumor access grant shop --allow 'get shop/' | ssh n3 'umask 077; cat > shop.token'
        rumor: granted shop on 3 of 3 members
        n3$ export RUMOR_NODE=10.0.0.3 RUMOR_TOKEN_FILE=shop.token
        n3$ RUMOR_URL=http://127.0.0.1:7500 python3 -c 'import rumor; print(rumor.Rumor().get("shop/rate"))'
        100
        n3$ rumor set carts/ada 3
        rumor: permission denied: client 'shop' lacks the right 'set' for 'carts/ada'
        ops$ rumor access change shop --allow 'get shop/ set carts/'
        rumor: changed shop on 3 of 3 members
        n3$ rumor set carts/ada 3 --wait all
        n3~k3f9x2/ebnjl7dk1z40
        ops$ rumor access revoke shop
        rumor: revoked shop on 3 of 3 members
        n3$ rumor get shop/rate
        rumor: the node refused this client: the token was revoked
        ops$ rumor backup keys.backup --force > keys.sha256
        rumor: saved 2 keys, 2 history entries and 1 rollout of n1 at 2026-12-23T08:00:05.000Z
        """;

    private static final List<String> MEMBERS = List.of("n1", "n2", "n3");

    /// The steps use `ssh` and `scp` only to write files, so the directory of a host replaces its server.
    private static final String PROFILE = """
        exec 2>&1
        unset XDG_STATE_HOME
        export HOME="$PWD" PATH="$PWD/../bin:$PATH" JAVA_HOME='%s' RUMOR_JAVA_OPTS=-XX:TieredStopAtLevel=1 no_proxy='*'
        export '%s'
        ssh() (cd "../$1" && sh -c "$2")
        scp() { cp "$2" "$3" "../${4%%:}"; }
        """.formatted(System.getProperty("java.home"), DocumentationIT.PYTHON_CLIENT);

    private final Map<String, NamespaceHosts.Host> hosts = new HashMap<>();

    /// The commands that prepare a new terminal of each host.
    private final Map<String, String> profiles = new HashMap<>();

    @TempDir
    private Path directory;

    private NamespaceHosts network;

    @BeforeEach
    void createHosts() throws IOException {
        Stream.of("unshare", "nsenter", "ip", "curl", "python3", "node").forEach(ExternalTool::required);
        Files.createSymbolicLink(Files.createDirectory(directory.resolve("bin")).resolve("rumor"), Program.LAUNCHER);
        network = new NamespaceHosts(directory);
        for (String name : List.of("n1", "n2", "n3", "n4", "ops")) {
            hosts.put(name, network.add(name, "ip address add 10.0.0." + (hosts.size() + 1) + "/24 dev lan0"));
            profiles.put(name, PROFILE);
            DocumentationIT.saveApplications(directory.resolve(name));
            for (String page : List.of("guides/usage", "guides/feature-flags")) {
                DocumentationIT.saveFiles(DocumentationPage.read("docs/" + page + ".md"), directory.resolve(name));
            }
        }
    }

    @AfterEach
    void removeHosts() {
        if (network != null) {
            network.close();
        }
    }

    @Test
    void theExamplesWorkWithGrantedTokens() throws IOException {
        new DocumentationPage.Block("console", "", STEPS, 1).examples().forEach(this::type);

        for (String member : MEMBERS) {
            assertThat(directory.resolve(member + "/access")).content().doesNotContain("ci ", "shop ");
            assertThat(run(member, "unset RUMOR_TOKEN_FILE; ! rumor access grant self --allow 'set *'"))
                    .contains("cannot sign");
        }

        run("ops", "rumor access grant app --allow 'get shop/ get flags/ read cache.*' > ../n4/app.token");
        profiles.merge("n4", "export RUMOR_TOKEN_FILE=app.token\n", String::concat);
        List<Program> applications = theApplicationsWaitForANewMember();
        theWebServerReadsThroughTheConsulApi();
        theFeatureFlagsArrive();

        run("ops", "rumor access revoke app");
        applications.forEach(each -> awaitOutput(each, "it is revoked or expired"));
    }

    private List<Program> theApplicationsWaitForANewMember() throws IOException {
        run("ops", "scp -q credentials/* n4:");
        run("n4", "ip route add unreachable 10.0.0.1");
        awaitOutput(
                start(
                        "n4",
                        "rumor daemon --secret-file cluster.secret --access-file access --data-dir data"
                                + " --listen 10.0.0.4:7400 --seeds 10.0.0.1"
                                + " --http 0.0.0.0:7500 --consul-http 127.0.0.1:8500"),
                " ready on ");
        // The member joins only after both programs have reported the refusal, which can take long on a slow machine.
        replace("n4/app.py", "Rumor()", "Rumor(timeout=300)");
        replace("n4/app.mjs", "Rumor()", "Rumor({ timeout: 300_000 })");
        List<Program> programs = Stream.of("python3 app.py", "node app.mjs")
                .map(each -> start("n4", "env RUMOR_NODE=10.0.0.4 RUMOR_TLS_CA=data/https.crt " + each))
                .toList();
        programs.forEach(each -> awaitOutput(each, "the consumer 'purge': "));

        run("n4", "ip route delete unreachable 10.0.0.1");

        programs.forEach(each -> awaitOutput(each, "checkout: on cached: /prices /news"));
        run("ops", "rumor broadcast --topic cache.pages /prices --wait handled --within 1m");
        programs.forEach(each -> awaitOutput(each, "cached: /news"));
        return programs;
    }

    private void replace(String file, String text, String replacement) throws IOException {
        Path path = directory.resolve(file);
        Files.writeString(path, Files.readString(path).replace(text, replacement));
    }

    private void theWebServerReadsThroughTheConsulApi() throws IOException {
        String bearer = Token.read(directory.resolve("n4/app.token")).bearer();
        start("n4", "env CONSUL_HTTP_TOKEN=" + bearer + " python3 web.py 7700 8500");
        await().untilAsserted(() -> run("n4", "curl --fail http://127.0.0.1:7700/"));
    }

    private void theFeatureFlagsArrive() {
        run("ops", "rumor import flags --prefix flags/");
        Program job = start("n4", "rumor apply flags.toml --node 10.0.0.1");
        awaitOutput(job, "the flags work");
        job.stop();
    }

    /// Only the checks of the new cluster get several attempts. A change of access must hold when its command ends.
    private void type(DocumentationPage.Example example) {
        String command = example.command();
        if (command.matches("(export|umask) .*")) {
            profiles.merge(example.host(), command + "\n", String::concat);
        } else if (command.startsWith("rumor daemon")) {
            awaitOutput(start(example.host(), command), " ready on ");
        } else if (command.matches("rumor doctor|curl .*/ready")) {
            await().untilAsserted(() -> compare(example));
        } else {
            compare(example);
        }
    }

    private void compare(DocumentationPage.Example example) {
        Program program = shell(example.host(), example.command());
        program.exitCode();
        new ExampleOutput().check(example, program.outputLines());
    }

    private String run(String host, String command) {
        Program program = shell(host, command);
        assertThat(program.exitCode()).as("%s: %s", command, output(program)).isZero();
        return output(program);
    }

    /// The program replaces its shell, so it ends with the hosts.
    private Program start(String host, String command) {
        return shell(host, "exec " + command);
    }

    private Program shell(String host, String command) {
        return hosts.get(host).shell(profiles.get(host) + command);
    }

    private static void awaitOutput(Program program, String text) {
        await().untilAsserted(() -> assertThat(output(program)).contains(text));
    }

    private static String output(Program program) {
        return String.join("\n", program.outputLines());
    }
}
