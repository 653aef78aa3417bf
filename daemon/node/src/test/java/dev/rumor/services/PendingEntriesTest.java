package dev.rumor.services;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.keys.replica.OwnedEntries.Value;
import dev.rumor.protocol.log.Origin;
import dev.rumor.state.entry.Lifetime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class PendingEntriesTest {

    private final List<Runnable> tasks = new ArrayList<>();
    private final List<Value> applied = new ArrayList<>();
    private final PendingEntries pending = new PendingEntries(tasks::add, applied::add);

    private Value add(String member) {
        Value value = new Value(new Origin(member, 1), "path", new byte[0], Instant.EPOCH, false, Lifetime.WHILE_UP);
        pending.add(List.of(value));
        return value;
    }

    @Test
    void onlyTheNewestValueOfABatchWaits() {
        add("a");
        Value other = add("b");
        Value newest = add("a");
        pending.endBatch();
        Value later = add("a");

        tasks.removeFirst().run();
        assertThat(applied).containsExactly(other, newest);
        tasks.removeFirst().run();
        Value last = add("a");
        tasks.removeFirst().run();
        assertThat(applied).containsExactly(other, newest, later, last);
    }
}
