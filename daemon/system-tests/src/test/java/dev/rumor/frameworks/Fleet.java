package dev.rumor.frameworks;

import static dev.rumor.frameworks.Framework.DJANGO;
import static dev.rumor.frameworks.Framework.NODE;
import static dev.rumor.frameworks.Framework.SPRING;
import static org.awaitility.Awaitility.await;

import dev.rumor.client.Member;
import dev.rumor.client.RumorClient;
import dev.rumor.trial.AdminFiles;
import dev.rumor.trial.fleet.Namespace;
import dev.rumor.trial.fleet.Network;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// Five hosts with their applications. The first three have each kind of application, and so do the last two.
final class Fleet {

    final Network network = new Network();
    final List<Host> hosts = new ArrayList<>();
    final List<Application> applications = new ArrayList<>();

    /// Returns when all applications serve.
    ///
    /// @param cache `rumor` or `local`
    Fleet(Path directory, Path database, String cache) throws IOException, InterruptedException {
        AdminFiles admin = AdminFiles.create(directory);
        List<Namespace> namespaces = new ArrayList<>();
        while (namespaces.size() < 5) {
            namespaces.add(network.addHost());
        }
        String seeds = namespaces.stream()
                .limit(3)
                .map(each -> each.address() + ":" + Host.PORT)
                .collect(Collectors.joining(","));
        for (Namespace each : namespaces) {
            hosts.add(new Host(Files.createDirectory(directory.resolve("h" + (hosts.size() + 1))), each, admin, seeds));
        }
        hosts.forEach(Host::awaitDaemon);
        awaitAllMembers();

        List<String> variables = new ArrayList<>(List.of("RUMOR_NODE=127.0.0.1:" + Host.PORT));
        variables.add("RUMOR_TOKEN_FILE=" + grant(directory));
        Database.variables(database).forEach((name, value) -> variables.add(name + "=" + value));
        add(1, DJANGO, variables, cache);
        add(2, SPRING, variables, cache);
        add(3, NODE, variables, cache);
        add(4, DJANGO, variables, cache, "--preload");
        add(4, NODE, variables, cache);
        add(5, SPRING, variables, cache);
        applications.forEach(Application::awaitStart);
    }

    /// Returns the file of a token that has only the rights for the cache.
    private Path grant(Path directory) throws IOException {
        try (RumorClient client = hosts.getFirst().connect()) {
            var granted = client.access().grant("shop", "read cache.rows write cache.rows", Optional.empty());
            return Files.writeString(Files.createTempFile(directory, "shop", ".token"), granted.token());
        }
    }

    private void add(int host, Framework framework, List<String> variables, String cache, String... options) {
        List<String> command = new ArrayList<>(variables);
        command.addAll(framework.command(cache));
        command.addAll(List.of(options));
        applications.add(new Application(hosts.get(host - 1), framework, command));
    }

    List<Application> on(List<Host> some) {
        return applications.stream().filter(each -> some.contains(each.host)).toList();
    }

    List<Host> without(List<Host> some) {
        return hosts.stream().filter(each -> !some.contains(each)).toList();
    }

    void cutOff(List<Host> some) throws IOException, InterruptedException {
        network.cutOff(some.stream().map(each -> each.namespace).toList());
    }

    void awaitAllMembers() {
        awaitLists(hosts, "all members", list -> hosts.stream().allMatch(each -> isPresent(list, each)));
    }

    void awaitAbsence(List<Host> lost) {
        awaitLists(without(lost), "the absence", list -> lost.stream().noneMatch(each -> isPresent(list, each)));
    }

    void awaitRemoval(List<Host> lost) {
        awaitLists(without(lost), "the removal", list -> lost.stream().noneMatch(each -> list.containsKey(each.name)));
    }

    private static boolean isPresent(Map<String, Member> list, Host host) {
        Member member = list.get(host.name);
        return member != null
                && member.state().equals("active")
                && !member.reachability().equals("absent");
    }

    private static void awaitLists(List<Host> observers, String event, Predicate<Map<String, Member>> condition) {
        for (Host observer : observers) {
            try (RumorClient client = observer.connect()) {
                await(event + " in the list of " + observer.name)
                        .until(() -> condition.test(
                                client.members().stream().collect(Collectors.toMap(Member::name, each -> each))));
            }
        }
    }
}
