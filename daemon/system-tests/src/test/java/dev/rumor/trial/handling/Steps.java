package dev.rumor.trial.handling;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;

import dev.rumor.client.Acknowledgement;
import dev.rumor.client.ConsumerResult;
import dev.rumor.client.ConsumerResult.State;
import dev.rumor.client.ErrorCode;
import dev.rumor.client.Handling;
import dev.rumor.client.KeyChange;
import dev.rumor.client.RumorClient;
import dev.rumor.client.RumorException;
import dev.rumor.client.Wait;
import dev.rumor.node.TestTimeout;
import dev.rumor.trial.handling.Handler.Death;
import dev.rumor.trial.handling.Handler.Life;
import dev.rumor.trial.handling.History.Answer;
import dev.rumor.trial.handling.History.Consumer;
import dev.rumor.trial.handling.History.Sent;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/// Performs the steps that a seed chooses. A seed does not repeat their timing, and a refused request can end the
/// faults early.
final class Steps implements AutoCloseable {

    private static final List<String> TOPICS = List.of("cache.pages", "cache.images", "cachet", "news");
    private static final List<List<String>> PATTERNS =
            List.of(List.of("cache.*"), List.of("*"), List.of("news", "cache.pages"), List.of("cachet"));
    private static final int VALUE_KIB = 4;

    /// Killed daemons, cut links and full logs cause these errors.
    static final Set<ErrorCode> FAULT_CODES = EnumSet.of(
            ErrorCode.UNREACHABLE,
            ErrorCode.OUTCOME_UNKNOWN,
            ErrorCode.NOT_READY,
            ErrorCode.NOT_KNOWN,
            ErrorCode.OVERLOADED,
            ErrorCode.QUOTA);

    private final Hosts hosts;
    private final History history;
    private final Random random;

    /// All handlers that are not closed, including dead and replaced ones.
    private final Map<Handler, Consumer> handlers = new LinkedHashMap<>();

    private final List<CompletableFuture<?>> background = new ArrayList<>();
    private final List<String> labels = new ArrayList<>();

    Steps(Hosts hosts, History history, long seed) {
        this.hosts = hosts;
        this.history = history;
        this.random = new Random(seed);
    }

    void start() {
        List.of(hosts.add(), hosts.add(), hosts.add()).forEach(this::createConsumers);
    }

    /// Each round has each kind of step. Afterwards, the consumers have acknowledged all records, and no handler runs.
    void round() {
        int firstLabel = labels.size();
        history.existing().forEach(each -> startHandler(each, Life.ENDLESS));
        List<Runnable> steps = new ArrayList<>(List.of(this::addHost, this::overflow, this::damage, this::dieAtOnce));
        steps.addAll(Collections.nCopies(2, this::kill));
        steps.addAll(Collections.nCopies(2, this::cut));
        steps.addAll(Collections.nCopies(2, this::fill));
        steps.addAll(Collections.nCopies(2, this::recreate));
        steps.addAll(Collections.nCopies(2, this::healLinks));
        steps.addAll(Collections.nCopies(3, this::startKilled));
        steps.addAll(Collections.nCopies(10, this::takeOver));
        Collections.shuffle(steps, random);
        for (Runnable step : steps) {
            traffic();
            step.run();
        }
        recover();
        askAbout(labels.subList(firstLabel, labels.size()));
    }

    /// The results of all records must also be true when they come from the files.
    void killAllAndAsk() {
        history.step("kill all");
        hosts.all().forEach(hosts::kill);
        heal();
        askAbout(labels);
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private Consumer pickConsumer() {
        return pick(history.existing().stream()
                .filter(each -> hosts.running().contains(each.host))
                .toList());
    }

    private String pickTopic(Consumer consumer) {
        return pick(TOPICS.stream().filter(consumer::matches).toList());
    }

    /// Empty if a fault has made the requests fail. Any thread can call this method.
    private <T> Optional<T> attempt(String host, Function<RumorClient, T> requests) {
        return attempt(host, FAULT_CODES, requests);
    }

    private <T> Optional<T> attempt(String host, Set<ErrorCode> expected, Function<RumorClient, T> requests) {
        try {
            return Optional.of(hosts.call(host, requests));
        } catch (RumorException failure) {
            String text = host + " answers " + failure.code() + ": " + failure.getMessage();
            history.step(text);
            if (!expected.contains(failure.code())) {
                throw new AssertionError(text, failure);
            }
            return Optional.empty();
        }
    }

    /// Ends all faults if the first attempt fails.
    private <T> T insist(Supplier<Optional<T>> attempt) {
        return attempt.get().orElseGet(() -> {
            heal();
            return await().pollInSameThread()
                    .until(attempt::get, Optional::isPresent)
                    .orElseThrow();
        });
    }

    /// For a cluster without faults. A node can still regard a member as absent, and then refuses to wait for it.
    private <T> T demand(String host, Function<RumorClient, T> requests) {
        return insist(() -> attempt(host, Set.of(ErrorCode.NOT_READY), requests));
    }

    // --- broadcasts

    private void traffic() {
        for (int k = random.nextInt(1, 4); k > 0; k--) {
            String host = pick(hosts.running());
            broadcast(host, pick(TOPICS), random.nextInt(1, 6));
        }
        String host = pick(hosts.running());
        String topic = pick(TOPICS);
        String label = newLabel();
        Duration within = Duration.ofMillis(pick(List.of(1, 100, 2_000)));
        history.step("broadcast " + label + " to " + topic + " on " + host + ", and wait " + within);
        inBackground(() -> attempt(host, client -> broadcastHandled(client, label, host, topic, within)));
        String earlier = labels.get(Math.max(0, labels.size() - 1 - random.nextInt(20)));
        inBackground(() -> ask(host, earlier));
    }

    /// Later steps can kill the daemon or remove a consumer during the request.
    private void inBackground(Runnable request) {
        background.add(CompletableFuture.runAsync(request, Thread.ofPlatform().daemon()::start));
    }

    private String newLabel() {
        labels.add("r" + labels.size());
        return labels.getLast();
    }

    /// Returns whether all records are stored.
    private boolean broadcast(String host, String topic, int count) {
        List<Sent> records = new ArrayList<>();
        for (int k = 0; k < count; k++) {
            records.add(history.addBroadcast(newLabel(), host, topic));
        }
        history.step("broadcast " + count + " up to " + labels.getLast() + " to " + topic + " on " + host);
        return attempt(host, client -> {
                    records.forEach(each -> {
                        each.id = client.broadcast(topic, each.label.getBytes(UTF_8));
                        each.confirmed = history.now();
                    });
                    return true;
                })
                .isPresent();
    }

    private Handling broadcastHandled(RumorClient client, String label, String host, String topic, Duration within) {
        Set<String> listed = client.consumers("*").stream()
                .map(each -> each.host() + "/" + each.name())
                .collect(Collectors.toSet());
        Sent sent = history.addBroadcast(label, host, topic);
        Handling handling = client.broadcastHandled(topic, label.getBytes(UTF_8), within);
        sent.id = handling.id();
        sent.confirmed = history.now();
        history.answers.add(new Answer(sent, sent.requested, sent.confirmed, handling, listed, true));
        return handling;
    }

    /// Returns no results if the id of the record is unknown, or if the request fails.
    private List<ConsumerResult> ask(String host, String label) {
        Sent sent = history.sent.get(label);
        if (sent == null || sent.id == null) {
            return List.of();
        }
        long requested = history.now();
        Optional<Handling> handling = attempt(host, client -> client.handling(sent.id));
        handling.ifPresent(
                answer -> history.answers.add(new Answer(sent, requested, history.now(), answer, Set.of(), false)));
        return handling.map(Handling::consumers).orElse(List.of());
    }

    private void askAbout(List<String> records) {
        history.step("ask about " + records.size() + " records");
        records.forEach(label -> ask(Hosts.ARCHIVE, label));
    }

    // --- consumers and handlers

    private void createConsumers(String host) {
        List.of("purge", "audit").forEach(name -> create(host, name));
    }

    private void create(String host, String name) {
        Consumer consumer = history.addConsumer(host, name, pick(PATTERNS));
        history.step("create " + consumer + " for " + consumer.patterns);
        long seed = random.nextLong();
        insist(() -> connect(consumer, Life.ENDLESS, seed));
        consumer.confirmed = history.now();
    }

    private Optional<Handler> connect(Consumer consumer, Life life, long seed) {
        Optional<Handler> handler =
                attempt(consumer.host, client -> new Handler(history, consumer, client, life, seed));
        handler.ifPresent(started -> handlers.put(started, consumer));
        return handler;
    }

    private Handler startHandler(Consumer consumer, Life life) {
        history.step("start a handler of " + consumer + ": " + life);
        long seed = random.nextLong();
        return insist(() -> connect(consumer, life, seed));
    }

    private void stopHandlers(Consumer consumer) {
        List.copyOf(handlers.keySet()).stream()
                .filter(each -> handlers.remove(each, consumer))
                .forEach(Handler::close);
    }

    private void takeOver() {
        Life mortal = new Life(random.nextInt(12), pick(List.of(Death.values())));
        startHandler(pickConsumer(), random.nextBoolean() ? mortal : Life.ENDLESS);
    }

    /// Causes a repeat, however fast the machine is.
    private void dieAtOnce() {
        Consumer consumer = pickConsumer();
        stopHandlers(consumer);
        Handler handler = startHandler(consumer, new Life(0, pick(List.of(Death.values()))));
        String topic = pickTopic(consumer);
        insist(() -> Optional.of(broadcast(consumer.host, topic, 3)).filter(isStored -> isStored));
        await().until(() -> !handler.isAlive());
        long start = history.now();
        startHandler(consumer, Life.ENDLESS);
        insist(() -> Optional.of(broadcast(consumer.host, topic, 1)).filter(isStored -> isStored));
        await().until(() -> consumer.deliveries.getLast().time > start);
    }

    private void recreate() {
        Consumer consumer = pickConsumer();
        // A handler that is waiting for its daemon would create the consumer again.
        stopHandlers(consumer);
        if (random.nextBoolean()) {
            startHandler(consumer, Life.ENDLESS);
        }
        String host = pick(hosts.running());
        history.step("remove " + consumer + " on " + host);
        consumer.removalRequested = history.now();
        attempt(host, client -> client.removeConsumer(consumer.name, consumer.host));
        // The other host can be cut off, or can lack the entry.
        insist(() -> attempt(consumer.host, client -> client.removeConsumer(consumer.name, "")));
        consumer.removalConfirmed = history.now();
        stopHandlers(consumer);
        broadcast(consumer.host, pickTopic(consumer), 2);
        create(consumer.host, consumer.name);
    }

    // --- faults

    private void addHost() {
        if (hosts.all().size() < 5) {
            heal();
            hosts.all().forEach(this::broadcastEverywhere);
            history.step("add a host");
            createConsumers(hosts.add());
        }
    }

    private void broadcastEverywhere(String host) {
        Sent sent = history.addBroadcast(newLabel(), host, pick(TOPICS));
        Acknowledgement stored =
                demand(host, client -> client.broadcast(sent.topic, sent.label.getBytes(UTF_8), allHosts()));
        sent.id = stored.first();
        sent.isEverywhere = stored.reached();
        sent.confirmed = history.now();
    }

    private void kill() {
        if (hosts.running().size() > 2) {
            kill(pick(hosts.running()));
        }
    }

    private void kill(String host) {
        history.step("kill " + host);
        hosts.kill(host);
    }

    private void damage() {
        Consumer consumer = pickConsumer();
        Hosts.Damage damage = pick(List.of(Hosts.Damage.values()));
        kill(consumer.host);
        history.step(damage + " the file of " + consumer);
        hosts.damage(consumer.host, consumer.name, damage, random.nextDouble());
        consumer.damages.add(history.now());
        startKilled();
    }

    private void cut() {
        String one = pick(hosts.all());
        String other = pick(hosts.all());
        boolean isSilent = random.nextBoolean();
        history.step("cut " + one + " from " + (one.equals(other) ? "all" : other) + (isSilent ? ", silently" : ""));
        hosts.cut((from, to) -> from.equals(one) && (one.equals(other) || to.equals(other)), isSilent);
    }

    /// During a fault, a full log can refuse the writes.
    private void fill() {
        String host = pick(hosts.running());
        int kib = random.nextInt(Hosts.LOG_KIB / 4, Hosts.LOG_KIB);
        history.step("write " + kib + " KiB on " + host);
        attempt(host, client -> write(client, kib, Wait.local()));
    }

    /// Causes a gap. All hosts store each write before the next one, so only a consumer could make it fail.
    private void overflow() {
        heal();
        Consumer consumer = pick(history.existing().stream()
                .filter(each -> !each.host.equals(Hosts.ARCHIVE))
                .toList());
        history.step("stop " + consumer + ", and overflow its log");
        stopHandlers(consumer);
        String topic = pickTopic(consumer);
        String label = newLabel();
        demand(consumer.host, client -> broadcastHandled(client, label, consumer.host, topic, Duration.ofMillis(1)));
        if (!demand(pick(hosts.all()), client -> write(client, 2 * Hosts.LOG_KIB, allHosts()))) {
            throw new AssertionError("a write has not reached all hosts while " + consumer + " was stopped");
        }
        startHandler(consumer, Life.ENDLESS);
        await("the result of " + label)
                .until(() -> ask(Hosts.ARCHIVE, label).stream()
                        .anyMatch(each -> Model.path(each).equals(consumer.path())
                                && each.state().isFinal()));
    }

    private Wait allHosts() {
        return Wait.members(hosts.all().size(), TestTimeout.LIMIT);
    }

    /// Returns whether the writes have reached the members.
    static boolean write(RumorClient client, int kib, Wait wait) {
        boolean reached = true;
        for (int k = 0; reached && k < kib; k += VALUE_KIB) {
            // The key counts for the limit of the payload.
            reached = client.write(List.of(KeyChange.set("filler", new byte[VALUE_KIB * 1_000])), wait)
                    .reached();
        }
        return reached;
    }

    // --- recovery

    private void startKilled() {
        history.step("start the killed daemons");
        hosts.startKilled();
    }

    private void healLinks() {
        history.step("heal the links");
        hosts.healLinks();
    }

    /// Ends all faults, and waits until each host has all records.
    private void heal() {
        healLinks();
        startKilled();
        for (String host : hosts.all()) {
            await("a write on " + host)
                    .pollInSameThread()
                    .until(() -> attempt(host, client -> write(client, 1, allHosts()))
                            .orElse(false));
        }
    }

    /// A consumer that has handled the last record of each origin and topic gets no further record.
    private void recover() {
        heal();
        background.forEach(CompletableFuture::join);
        history.existing().forEach(this::stopHandlers);
        history.existing().forEach(each -> startHandler(each, Life.ENDLESS));
        heal();
        for (String host : hosts.all()) {
            TOPICS.stream()
                    .filter(topic -> history.existing().stream().anyMatch(each -> each.matches(topic)))
                    .forEach(topic -> probe(host, topic));
        }
        history.existing().forEach(this::stopHandlers);
    }

    /// Repeats the broadcast until the host has applied all creations and removals.
    private void probe(String host, String topic) {
        long expected =
                history.existing().stream().filter(each -> each.matches(topic)).count();
        Function<RumorClient, Handling> request =
                client -> broadcastHandled(client, Handler.PROBE + history.now(), host, topic, TestTimeout.LIMIT);
        Handling handling = await(expected + " consumers of " + topic + " on " + host)
                .pollInSameThread()
                .until(
                        () -> demand(host, request),
                        result -> result.consumers().size() == expected
                                && result.consumers().stream().noneMatch(each -> each.state() == State.REMOVED));
        if (!handling.isHandled()) {
            throw new AssertionError("a record is not handled although all faults have ended: " + handling);
        }
    }

    /// Close the hosts first, so that no request remains.
    @Override
    public void close() {
        handlers.keySet().forEach(Handler::close);
    }
}
