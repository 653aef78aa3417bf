package dev.rumor.deploy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rumor.acceptance.DaemonProcess;
import dev.rumor.acceptance.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

/// A real `kube-apiserver` and its etcd on this host. It validates and stores objects, but runs no pods.
/// All commands name its kubeconfig, so they never use a cluster of the developer.
public final class ApiServer implements AutoCloseable {

    private static final String KUBECONFIG = """
        apiVersion: v1
        kind: Config
        current-context: test
        contexts: [{name: test, context: {cluster: test, user: test}}]
        clusters: [{name: test, cluster: {server: "https://%s:%d", certificate-authority: apiserver.crt}}]
        users: [{name: test, user: {token: "%s"}}]
        """;

    private final List<Program> programs = new ArrayList<>();
    private final List<Integer> ports = DaemonProcess.freePorts(3);
    private final Path directory;
    private final String address;

    /// @param address the loopback address, or that of this host in a network of the test
    public ApiServer(Path directory, String address) {
        this.address = address;
        Stream.of("etcd", "kube-apiserver", "kubectl", "helm").forEach(ExternalTool::required);
        this.directory = directory;
    }

    public void start() throws IOException {
        String token = UUID.randomUUID().toString();
        Files.writeString(directory.resolve("tokens"), token + ",admin,1,system:masters\n");
        Files.writeString(directory.resolve("kubeconfig"), KUBECONFIG.formatted(address, ports.get(0), token));
        Files.writeString(
                directory.resolve("accounts.key"),
                ExternalTool.required("openssl").run("", "ecparam", "-genkey", "-noout", "-name", "prime256v1"));
        String etcd = "http://127.0.0.1:" + ports.get(1);
        programs.add(Program.start(
                directory,
                "etcd",
                "--listen-client-urls=" + etcd,
                "--advertise-client-urls=" + etcd,
                "--listen-peer-urls=http://127.0.0.1:" + ports.get(2)));
        programs.add(Program.start(
                directory,
                "kube-apiserver",
                "--etcd-servers=" + etcd,
                "--bind-address=" + address,
                "--advertise-address=" + address,
                "--endpoint-reconciler-type=none",
                "--secure-port=" + ports.get(0),
                "--cert-dir=.",
                "--token-auth-file=tokens",
                "--service-cluster-ip-range=10.96.0.0/24",
                "--service-account-issuer=test",
                "--service-account-key-file=accounts.key",
                "--service-account-signing-key-file=accounts.key"));
        await().atMost(Duration.ofMinutes(3))
                .pollInterval(Duration.ofSeconds(1))
                .failFast(() -> programs.forEach(each ->
                        assertThat(each.isAlive()).as("%s", each.errorLines()).isTrue()))
                .untilAsserted(() -> kubectl("get --raw /readyz"));
    }

    /// A warning, such as a violation of the security level of the namespace, fails the test.
    public String kubectl(String words) {
        return run("kubectl", words + " --warnings-as-errors", "--cache-dir=" + directory.resolve("cache"));
    }

    /// The options override the `HELM_KUBE` variables, which have priority over the kubeconfig.
    String helm(String words) {
        return run("helm", words + " --kube-context=test", "--kube-apiserver=https://" + address + ":" + ports.get(0));
    }

    private String run(String program, String words, String option) {
        List<String> arguments = new ArrayList<>(List.of(words.split(" ")));
        arguments.addAll(List.of(option, "--kubeconfig=" + directory.resolve("kubeconfig")));
        return ExternalTool.required(program).run("", arguments.toArray(String[]::new));
    }

    @Override
    public void close() {
        programs.reversed().forEach(Program::close);
    }
}
