package dev.rumor.trial.fleet;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import dev.rumor.client.ErrorCode;
import dev.rumor.client.RumorException;
import dev.rumor.client.ServiceDefinition;
import dev.rumor.client.ServiceInstance;
import dev.rumor.node.Config;
import dev.rumor.node.Rumor;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Scanner;
import java.util.concurrent.CompletionException;
import java.util.stream.Collectors;
import org.slf4j.LoggerFactory;

/// The program of a [Rack]. It answers each line `COMMAND MEMBER [SETTING=VALUE...]` with one line, and prints the
/// healthy instances whenever they change at a node. It uses only the public API, so it also runs earlier releases.
public final class RackProcess {

    static final String START = "start";
    static final String AWAIT_ACTIVE = "await-active";
    static final String SERVE = "serve";
    static final String DONE = "done";

    /// Begins the line `healthy OBSERVER NANOS MEMBER... .`. On Linux, all processes have the same `nanoTime`.
    static final String HEALTHY = "healthy";

    /// A line without this word was cut short by a kill.
    static final String END = ".";

    private static final int POLL_MILLIS = 50;

    private final Map<String, Rumor> nodes = new HashMap<>();

    private RackProcess() {}

    public static void main(String[] args) throws InterruptedException {
        ((Logger) LoggerFactory.getLogger("rumor")).setLevel(Level.INFO);
        RackProcess rack = new RackProcess();
        for (Scanner input = new Scanner(System.in); input.hasNextLine(); ) {
            List<String> words = List.of(input.nextLine().split(" "));
            try {
                rack.execute(words.get(0), words.get(1), words.subList(2, words.size()));
                System.out.println(DONE);
            } catch (IOException | RuntimeException failure) {
                System.out.println(failure.toString().replace('\n', ' '));
            }
        }
        Runtime.getRuntime().halt(0);
    }

    private void execute(String command, String member, List<String> settings)
            throws IOException, InterruptedException {
        switch (command) {
            case START -> nodes.put(member, start(settings));
            case AWAIT_ACTIVE -> awaitActive(nodes.get(member));
            case SERVE -> serve(nodes.get(member));
            default -> throw new IllegalArgumentException("unknown command " + command);
        }
    }

    private static Rumor start(List<String> settings) throws IOException {
        return Rumor.start(Config.of(settings.stream()
                .map(each -> each.split("=", 2))
                .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1]))));
    }

    private static void awaitActive(Rumor node) throws InterruptedException {
        node.ready().join();
        while (node.members().stream()
                .noneMatch(
                        each -> each.name().equals(node.name()) && each.state().equals("active"))) {
            Thread.sleep(POLL_MILLIS);
        }
    }

    private static void serve(Rumor node) throws InterruptedException {
        node.ready().join();
        while (!register(node)) {
            Thread.sleep(POLL_MILLIS);
        }
        node.watchService(Installation.SERVICE, instances -> print(node.name(), instances));
    }

    /// Returns false while a new member has not synchronised with its cluster.
    private static boolean register(Rumor node) {
        try {
            node.register(ServiceDefinition.of(Installation.SERVICE, 80)).join();
            return true;
        } catch (CompletionException failure) {
            if (failure.getCause() instanceof RumorException cause && cause.code() == ErrorCode.NOT_READY) {
                return false;
            }
            throw failure;
        }
    }

    private static void print(String observer, List<ServiceInstance> instances) {
        String healthy = instances.stream()
                .filter(ServiceInstance::isHealthy)
                .map(each -> each.member().name() + " ")
                .collect(Collectors.joining());
        System.out.println(HEALTHY + " " + observer + " " + System.nanoTime() + " " + healthy + END);
    }
}
