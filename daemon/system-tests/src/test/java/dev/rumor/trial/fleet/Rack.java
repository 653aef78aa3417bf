package dev.rumor.trial.fleet;

import dev.rumor.client.RumorClient;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/// A host with many embedded nodes in one [RackProcess], because a small machine cannot run 100 JVMs.
final class Rack extends Host {

    private static final int FIRST_PORT = 7400;

    /// The kernel shares a core among threads. With one loop, a whole rack would get as much time as one daemon.
    private static final int EVENT_LOOPS = 8;

    private final Views views;
    private final List<String> members = new CopyOnWriteArrayList<>();

    /// Includes the members that have left. The index determines the port.
    private final List<String> everMembers = new CopyOnWriteArrayList<>();

    private final BlockingQueue<String> replies = new LinkedBlockingQueue<>();
    private List<String> seeds;
    private Process process;
    private Thread reader;
    private volatile boolean isStopping;

    Rack(String name, Namespace namespace, Installation installation, List<String> seeds, Views views) {
        super(name, namespace, installation);
        this.seeds = seeds;
        this.views = views;
    }

    @Override
    List<String> members() {
        return members;
    }

    @Override
    void start() throws IOException, InterruptedException {
        if (reader != null) {
            reader.join();
        }
        replies.clear();
        isStopping = false;
        List<String> command = new ArrayList<>(List.of(Commands.JAVA, "-Xms192m", "-Xmx1200m"));
        command.addAll(SMALL_JVM);
        command.add("-XX:ActiveProcessorCount=" + EVENT_LOOPS);
        // By default, Logback writes to standard output, which carries the replies.
        command.add("-Dlogback.configurationFile=" + Rack.class.getResource("/logback-test.xml"));
        command.addAll(classOptions());
        command.add(RackProcess.class.getName());
        process = launch(command, Redirect.PIPE);
        reader = Thread.ofPlatform().daemon().start(this::read);
        for (String member : members) {
            startNode(member);
        }
        for (String member : members) {
            serve(member);
        }
    }

    @Override
    void expectStop() {
        isStopping = true;
    }

    @Override
    int port(String member) {
        return FIRST_PORT + everMembers.indexOf(member);
    }

    @Override
    void join(List<String> newSeeds) throws IOException, InterruptedException {
        seeds = newSeeds;
        serve(addMember());
    }

    @Override
    void leave(String member) {
        try (RumorClient client = connect(member)) {
            client.leave(Timing.LIMIT);
        }
        members.remove(member);
    }

    /// Adds a member that begins to run with the next [#start], and returns its name.
    String reserveMember() {
        String member = name + (everMembers.size() + 1);
        everMembers.add(member);
        members.add(member);
        return member;
    }

    /// Starts a new member without a service, and returns its name.
    String addMember() throws IOException, InterruptedException {
        String member = reserveMember();
        startNode(member);
        return member;
    }

    void awaitActive(String member) throws IOException, InterruptedException {
        request(RackProcess.AWAIT_ACTIVE + " " + member);
    }

    /// Registers the instance of the member, and begins to record its answers.
    void serve(String member) throws IOException, InterruptedException {
        request(RackProcess.SERVE + " " + member);
    }

    private void startNode(String member) throws IOException, InterruptedException {
        StringBuilder line = new StringBuilder(RackProcess.START + " " + member);
        installation
                .settings(member, address() + ":" + port(member), seeds)
                .forEach((setting, value) -> line.append(" " + setting + "=" + value));
        request(line.toString());
        noteStart();
    }

    private void request(String line) throws IOException, InterruptedException {
        process.outputWriter().append(line).append('\n').flush();
        String reply = replies.poll(Timing.LIMIT.toSeconds(), TimeUnit.SECONDS);
        if (!RackProcess.DONE.equals(reply)) {
            throw new IOException("rack " + name + " failed to " + line + ": " + (reply == null ? "timeout" : reply));
        }
    }

    private void read() {
        try {
            process.inputReader().lines().forEach(this::accept);
        } finally {
            members.forEach(member -> views.ended(member, isStopping));
            replies.add(ended().getMessage());
        }
    }

    private void accept(String line) {
        List<String> words = List.of(line.split(" "));
        if (!words.getFirst().equals(RackProcess.HEALTHY)) {
            replies.add(line);
        } else if (words.getLast().equals(RackProcess.END)) {
            views.add(words.get(1), Long.parseLong(words.get(2)), Set.copyOf(words.subList(3, words.size() - 1)));
        }
    }

    /// The nodes come from the measured checkout, and only `RackProcess` from this one. They start with the cache of a
    /// daemon, which needs the same paths as in the launcher.
    private List<String> classOptions() throws IOException {
        Path home = installation.program().resolve("daemon/target");
        List<String> options =
                new ArrayList<>(List.of("-XX:AOTCache=" + home.resolve("rumor.aot"), "-Xlog:aot=off", "-Xlog:cds=off"));
        options.add("-XX:+UseCompactObjectHeaders");
        try (Stream<Path> libraries = Files.list(home.resolve("lib"))) {
            libraries
                    .filter(each -> each.getFileName().toString().matches("(bc|picocli).*"))
                    .sorted(Comparator.reverseOrder())
                    .forEach(each -> options.add("-Xbootclasspath/a:" + each));
        }
        options.addAll(List.of("-cp", home.resolve("rumor.jar") + ":" + testClasses()));
        return options;
    }

    private static Path testClasses() throws IOException {
        try {
            return Path.of(RackProcess.class
                    .getProtectionDomain()
                    .getCodeSource()
                    .getLocation()
                    .toURI());
        } catch (URISyntaxException e) {
            throw new IOException(e);
        }
    }
}
