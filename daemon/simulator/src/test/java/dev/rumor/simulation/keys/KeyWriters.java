package dev.rumor.simulation.keys;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.rumor.protocol.Quorum;
import dev.rumor.simulation.SimulatedHost;
import dev.rumor.simulation.invariant.Violation;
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

    private final SplittableRandom random;
    private final int keys;

    /// How many of ten values have each kind of lifetime.
    private final int expiringOfTen;

    private final int whileUpOfTen;
    private long lastValue;
    private boolean usesNewerFormat;

    KeyWriters(SplittableRandom random, int keys) {
        this.random = random;
        this.keys = keys;
        this.expiringOfTen = random.nextBoolean() ? 0 : 1 + random.nextInt(3);
        this.whileUpOfTen = random.nextBoolean() ? 0 : 1 + random.nextInt(3);
    }

    /// Half of the writes on hosts with a newer release than 0.2 get a message, which needs the cluster version
    /// 0.3.
    void useNewerFormat() {
        usesNewerFormat = true;
    }

    void write(SimulatedHost host) {
        if (!host.isUp()) {
            return;
        }
        Map<String, Draft> drafts = new TreeMap<>();
        for (int k = random.nextInt(4) == 0 ? 3 : 1; k > 0; k--) {
            String key = PREFIX + random.nextInt(keys);
            byte[] value = ("v" + ++lastValue).getBytes(UTF_8);
            drafts.put(
                    key,
                    random.nextInt(3) == 0
                            ? Draft.delete(key)
                            : Draft.put(key, value).with(lifetime(host)));
        }
        List<Draft> batch = List.copyOf(drafts.values());
        if (batch.size() == 1 && random.nextInt(5) == 0) {
            writeConditionally(host, batch.getFirst());
        } else {
            write(host, batch);
        }
    }

    private Lifetime lifetime(SimulatedHost host) {
        int choice = random.nextInt(10);
        if (choice < expiringOfTen) {
            return Lifetime.until(host.replica().clusterMillis() + 1 + random.nextInt(MAX_TTL_MILLIS));
        }
        return choice < expiringOfTen + whileUpOfTen ? Lifetime.WHILE_UP : Lifetime.PERMANENT;
    }

    /// Returns whether the node has accepted the write.
    private boolean write(SimulatedHost host, List<Draft> drafts) {
        boolean hasMessage = usesNewerFormat && !host.runsRelease02() && random.nextBoolean();
        Attributes attributes = Attributes.NONE.withMessage(hasMessage ? "m" + lastValue : "");
        return host.write(drafts, attributes, random.nextInt(3) == 0 ? Quorum.ALL : Quorum.ONE) >= 0;
    }

    /// Two clients compete with the same condition, which is sometimes wrong.
    private void writeConditionally(SimulatedHost host, Draft draft) {
        KeyEntry entry = host.replica().map().get(draft.key());
        String current = entry == null ? Draft.ABSENT : entry.version().id().toString();
        String expected = random.nextInt(3) == 0 ? Draft.ABSENT : current;
        boolean isTrue = host.replica().isReady() && expected.equals(current);
        if (write(host, List.of(draft.ifMatch(expected)))) {
            Violation.unless(isTrue, "%s accepts a write of %s whose condition is wrong or unknown", host, draft.key());
            Violation.unless(
                    !write(host, List.of(Draft.delete(draft.key()).ifMatch(expected))),
                    "%s accepts two writes of %s with the same condition",
                    host,
                    draft.key());
        }
    }
}
