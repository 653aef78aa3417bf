package dev.rumor.simulation.keys;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.rumor.protocol.Quorum;
import dev.rumor.simulation.SimulatedHost;
import dev.rumor.simulation.Simulation;
import dev.rumor.simulation.invariant.Violation;
import dev.rumor.simulation.script.Action;
import dev.rumor.simulation.script.Player;
import dev.rumor.simulation.script.Values;
import dev.rumor.simulation.script.Verb;
import dev.rumor.state.entry.Attributes;
import dev.rumor.state.entry.Draft;
import dev.rumor.state.entry.KeyEntry;
import dev.rumor.state.entry.Lifetime;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;

/// Clients that set and delete keys: alone or in batches, with lifetimes, with conditions, and with a quorum.
final class KeyWriters {

    static final String PREFIX = "k";

    private static final int MAX_TTL_MILLIS = 20_000;

    private final Player player;
    private final SplittableRandom random;
    private final int keys;

    /// How many of ten values have each kind of lifetime.
    private final int expiringOfTen;

    private final int whileUpOfTen;
    private long lastValue;
    private boolean hasCompeted;
    private boolean writesMessages;

    KeyWriters(Simulation simulation, Player player, SplittableRandom random, int keys) {
        this.player = player;
        player.on(Verb.WRITE, action -> perform(simulation.host(action.host(0)), action));
        this.random = random;
        this.keys = keys;
        this.expiringOfTen = random.nextBoolean() ? 0 : 1 + random.nextInt(3);
        this.whileUpOfTen = random.nextBoolean() ? 0 : 1 + random.nextInt(3);
    }

    /// Half of the writes get a message, so that the records have both formats.
    void writeMessages() {
        writesMessages = true;
    }

    void write(SimulatedHost host) {
        if (!host.isUp()) {
            return;
        }
        Map<String, String> changes = new TreeMap<>();
        for (int k = random.nextInt(4) == 0 ? 3 : 1; k > 0; k--) {
            String key = PREFIX + random.nextInt(keys);
            lastValue++;
            changes.put(key, random.nextInt(3) == 0 ? "-" + key : key + "=v" + lastValue + randomLifetime());
        }
        String condition = "";
        if (changes.size() == 1 && random.nextInt(5) == 0) {
            condition = random.nextInt(3) == 0 ? "if-absent" : "if-current";
        }
        String message = randomMessage(host);
        hasCompeted = false;
        player.perform(Verb.WRITE, host, changes.values(), randomQuorum(), message, condition);
        if (hasCompeted) { // two random choices for each request keep the traces comparable with release 0.5
            randomMessage(host);
            randomQuorum();
        }
    }

    private String randomLifetime() {
        int choice = random.nextInt(10);
        if (choice < expiringOfTen) {
            return ":" + (1 + random.nextInt(MAX_TTL_MILLIS)) + "ms";
        }
        return Values.flag(":while-up", choice < expiringOfTen + whileUpOfTen);
    }

    private String randomMessage(SimulatedHost host) {
        boolean hasMessage = writesMessages && random.nextBoolean();
        return Values.option("message", hasMessage ? "m" + lastValue : null);
    }

    private String randomQuorum() {
        return Values.flag("all", random.nextInt(3) == 0);
    }

    /// @param change `-KEY`, or `KEY=VALUE` with an optional lifetime
    static Draft draft(SimulatedHost host, String change) {
        if (change.startsWith("-")) {
            return Draft.delete(change.substring(1));
        }
        String[] parts = change.split("[=:]");
        Draft draft = Draft.put(parts[0], parts[1].getBytes(UTF_8));
        if (parts.length == 2) {
            return draft;
        }
        return draft.with(
                parts[2].equals("while-up")
                        ? Lifetime.WHILE_UP
                        : Lifetime.until(host.replica().clusterMillis()
                                + Values.time(parts[2]).toMillis()));
    }

    private void perform(SimulatedHost host, Action action) {
        if (!host.isUp()) {
            return;
        }
        List<Draft> drafts =
                action.list(1).stream().map(change -> draft(host, change)).toList();
        if (action.has("if-absent") || action.has("if-current")) {
            drafts.forEach(draft -> writeConditionally(host, action, draft));
        } else {
            write(host, action, drafts);
        }
    }

    /// Returns whether the node has accepted the write.
    private static boolean write(SimulatedHost host, Action action, List<Draft> drafts) {
        String message = action.option("message").orElse("");
        return host.write(drafts, Attributes.NONE.withMessage(message), action.has("all") ? Quorum.ALL : Quorum.ONE)
                >= 0;
    }

    /// Two clients compete with the same condition, which is sometimes wrong.
    private void writeConditionally(SimulatedHost host, Action action, Draft draft) {
        KeyEntry entry = host.replica().map().get(draft.key());
        String current = entry == null ? Draft.ABSENT : entry.version().id().toString();
        String expected = action.has("if-absent") ? Draft.ABSENT : current;
        boolean isTrue = host.replica().isReady() && expected.equals(current);
        if (write(host, action, List.of(draft.ifMatch(expected)))) {
            hasCompeted = true;
            Violation.unless(isTrue, "%s accepts a write of %s whose condition is wrong or unknown", host, draft.key());
            Violation.unless(
                    !write(host, action, List.of(Draft.delete(draft.key()).ifMatch(expected))),
                    "%s accepts two writes of %s with the same condition",
                    host,
                    draft.key());
        }
    }
}
