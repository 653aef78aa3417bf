package dev.rumor.usage;

import dev.rumor.client.KeyUsage.Client;
import dev.rumor.client.KeyUsage.Command;
import dev.rumor.client.KeyUsage.Kind;
import dev.rumor.client.KeyUsage.Received;
import dev.rumor.client.KeyValue;
import dev.rumor.client.internal.KeyResults;
import dev.rumor.keys.watch.ShownKeys;
import dev.rumor.wire.questions.UsageCodec.ClientsQuestion;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Builds the answer of this member to one question for clients, within the rights of the asking client.
final class ClientList {

    /// The number of values that one answer compares. The state of further prefixes is unknown.
    private static final int MAX_COMPARED = 100_000;

    private static final Comparator<Client> ORDER = Comparator.comparing((Client each) ->
                    each.command().map(Command::reason).orElse("").isEmpty())
            .thenComparing(Client::kind, Comparator.reverseOrder())
            .thenComparing(Client::key)
            .thenComparing(Client::name);

    private final ClientsQuestion question;
    private final ShownKeys shown;
    private final long now;
    private final Map<Interest, Client> readers = new HashMap<>();
    private final Map<String, Optional<SeenValues>> prefixes = new HashMap<>();
    private int compared;

    ClientList(ClientsQuestion question, ShownKeys shown, long now) {
        this.question = question;
        this.shown = shown;
        this.now = now;
    }

    /// An open read replaces the row of its client, and a command replaces its watcher.
    List<Client> build(
            List<UsageTable.Row> rows, Collection<OpenRead> open, List<CommandUse> commands, List<CommandUse> stopped) {
        Map<Interest, Boolean> waiting = new HashMap<>();
        open.forEach(read -> read.interests.get().stream()
                .filter(this::matches)
                .forEach(each -> waiting.merge(each, read.isWaiting, Boolean::logicalAnd)));
        waiting.forEach((interest, isWaiting) -> readers.put(
                interest, isWaiting ? upToDate(interest, Kind.WATCH, now) : unknown(interest, Kind.WATCH, now)));
        rows.stream()
                .filter(row -> matches(row.interest()))
                .forEach(row -> readers.computeIfAbsent(row.interest(), any -> describe(row)));
        List<Client> all = new ArrayList<>();
        commands.forEach(use -> use.interests().stream()
                .filter(each -> matches(each, use))
                .forEach(each -> all.add(describe(each, use))));
        commands.forEach(use -> use.interests().stream()
                .filter(each -> use.isOpen() || !waiting.containsKey(each))
                .forEach(readers::remove));
        commands.stream()
                .filter(CommandUse::isRunningJob)
                .forEach(job -> readers.keySet().removeIf(job::replaces));
        stopped.forEach(job -> addStopped(job, commands, all));
        all.addAll(readers.values());
        all.sort(ORDER);
        return all;
    }

    /// The last failure of a job says more than its stop.
    private void addStopped(CommandUse job, List<CommandUse> commands, List<Client> all) {
        String name = job.command().program();
        if (commands.stream()
                .noneMatch(each -> !each.isOpen()
                        && each.scope().isPresent()
                        && each.command().program().equals(name))) {
            Optional<Client> last = readers.entrySet().stream()
                    .filter(each -> job.replaces(each.getKey()))
                    .map(Map.Entry::getValue)
                    .max(Comparator.comparing(Client::lastRead));
            readers.keySet().removeIf(job::replaces);
            job.interests().stream()
                    .filter(each -> matches(each, job))
                    .forEach(each -> all.add(KeyResults.client(
                            last.map(Client::name).orElse(each.client()),
                            each.key(),
                            true,
                            Kind.READ,
                            last.map(Client::lastRead).orElse(Instant.ofEpochMilli(now)),
                            "",
                            Received.UNKNOWN,
                            Optional.of(job.command()))));
        }
    }

    /// Only a question for the manifest itself lists the manifests of a job.
    private boolean matches(Interest interest, CommandUse use) {
        return use.scope().isPresent() && !question.isPrefix() ? overlaps(interest) : matches(interest);
    }

    private boolean matches(Interest interest) {
        return overlaps(interest) && !interest.ignores(narrowerKey(interest));
    }

    private String narrowerKey(Interest interest) {
        return interest.key().length() > question.key().length() ? interest.key() : question.key();
    }

    private boolean overlaps(Interest interest) {
        return interest.overlaps(question.key(), question.isPrefix())
                && question.readable().stream().anyMatch(prefix -> interest.overlaps(prefix, true));
    }

    private boolean isAsked(String key) {
        return question.isPrefix() ? key.startsWith(question.key()) : key.equals(question.key());
    }

    private boolean mayGet(String keyOrPrefix) {
        return question.readable().stream().anyMatch(keyOrPrefix::startsWith);
    }

    private Client describe(UsageTable.Row row) {
        Interest interest = row.interest();
        Kind kind = Kind.valueOf(row.use().name());
        SeenValues seen = row.seen();
        if (seen == null) {
            return unknown(interest, kind, row.lastMillis());
        }
        Optional<SeenValues> current = current(interest.key(), interest.isPrefix());
        if (current.equals(Optional.of(seen))) {
            return upToDate(interest, kind, row.lastMillis());
        }
        return mayGet(interest.key())
                ? client(
                        interest,
                        kind,
                        row.lastMillis(),
                        seen.write(),
                        current.isEmpty() ? Received.UNKNOWN : Received.OUTDATED)
                : unknown(interest, kind, row.lastMillis());
    }

    /// Describes only the keys that both the client and the question cover.
    private Client upToDate(Interest interest, Kind kind, long millis) {
        String key = narrowerKey(interest);
        boolean isPrefix = interest.isPrefix() && question.isPrefix();
        boolean isStaged = isPrefix
                ? shown.staged().withPrefix(key).anyMatch(each -> mayGet(each.key()))
                : shown.staged().find(key) != null;
        String write =
                mayGet(key) ? current(key, isPrefix).map(SeenValues::write).orElse("") : "";
        return client(interest, kind, millis, write, isStaged ? Received.STAGED : Received.CURRENT);
    }

    private static Client unknown(Interest interest, Kind kind, long millis) {
        return client(interest, kind, millis, "", Received.UNKNOWN);
    }

    private static Client client(Interest of, Kind kind, long millis, String write, Received received) {
        return KeyResults.client(
                of.client(),
                of.key(),
                of.isPrefix(),
                kind,
                Instant.ofEpochMilli(millis),
                write,
                received,
                Optional.empty());
    }

    private Client describe(Interest interest, CommandUse use) {
        Client watcher = readers.getOrDefault(interest, unknown(interest, Kind.WATCH, now));
        Command whole = use.command();
        if (!use.failedKeys().isEmpty() && use.failedKeys().stream().noneMatch(this::isAsked)) {
            whole = KeyResults.command(whole.program(), whole.state(), "", "", false);
        }
        boolean isHidden = !whole.output().isEmpty()
                && !question.isAdmin()
                && !(use.sharesOutput() && use.prefixes().stream().allMatch(this::mayGet));
        // A character has up to four bytes, and the rest of the row must also fit.
        String output = isHidden ? "" : ShortText.last(whole.output(), question.maxBytes() / 6);
        Command command = KeyResults.command(whole.program(), whole.state(), whole.reason(), output, isHidden);
        return KeyResults.client(
                watcher.name(),
                watcher.key(),
                true,
                use.isOpen() ? Kind.COMMAND : Kind.READ,
                watcher.lastRead(),
                watcher.write(),
                watcher.received(),
                Optional.of(command));
    }

    private Optional<SeenValues> current(String key, boolean isPrefix) {
        return isPrefix
                ? prefixes.computeIfAbsent(key, this::scan)
                : Optional.of(SeenValues.of(shown.get(key).orElse(null)));
    }

    private Optional<SeenValues> scan(String prefix) {
        SeenValues.Builder seen = new SeenValues.Builder();
        Iterator<KeyValue> values = shown.stream(prefix).iterator();
        while (values.hasNext() && compared++ < MAX_COMPARED) {
            seen.add(values.next());
        }
        return values.hasNext() ? Optional.empty() : Optional.of(seen.build());
    }
}
