package dev.rumor.protocol.links;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rumor.protocol.Context;
import dev.rumor.protocol.links.SendProgress.Cursor;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Position;
import dev.rumor.protocol.node.TestHost;
import dev.rumor.protocol.origins.Logs;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class SendProgressTest {

    private final Logs logs = new Logs(new Context(null), TestHost.settings("node"));
    private final Link link = new Link(1, false, 0);
    private final SendProgress progress = link.progress();
    private final List<Cursor> queue = new ArrayList<>();

    private Cursor queued(int tag) {
        Cursor cursor = progress.continueAfter(logs.getOrCreate(new Origin("a", tag)), Position.START, 100, false);
        assertThat(cursor.wake()).isTrue();
        return cursor;
    }

    @Test
    void a_cursor_has_one_transfer_at_a_time() {
        Cursor cursor = queued(1);
        assertThat(cursor.wake()).isFalse();
        progress.transferStarted(cursor);
        assertThat(cursor.wake()).isFalse();
        assertThatThrownBy(() -> progress.transferStarted(cursor)).isInstanceOf(AssertionError.class);
        progress.transferEnded(cursor);
        assertThatThrownBy(() -> progress.transferEnded(cursor)).isInstanceOf(AssertionError.class);
        assertThat(cursor.wake()).isTrue();
    }

    @Test
    void transfers_from_before_a_restart_count_until_they_end() {
        List<Cursor> running = new ArrayList<>();
        progress.positionLearned();
        for (int tag = 0; tag < SendProgress.MAX_TRANSFERS; tag++) {
            running.add(queued(tag));
            progress.transferStarted(running.getLast());
        }
        progress.restart();
        assertThat(progress.isPositionKnown()).isFalse();
        assertThat(progress.isComplete()).isTrue();

        Cursor first = queued(1);
        progress.transferBlocked(first);
        progress.transferBlocked(queued(2));
        progress.transferEnded(running.getFirst());
        progress.resume(queue);
        assertThat(queue).containsExactly(first);
    }

    @Test
    void a_full_link_resumes_no_cursor() {
        Cursor cursor = queued(1);
        assertThatThrownBy(() -> progress.transferBlocked(cursor)).isInstanceOf(AssertionError.class);
        link.sendBufferChanged(true);
        progress.transferBlocked(cursor);
        progress.resume(queue);
        assertThat(queue).isEmpty();
        link.sendBufferChanged(false);
        progress.resume(queue);
        assertThat(queue).containsExactly(cursor);
    }

    @Test
    void a_replaced_cursor_neither_sends_nor_removes_its_successor() {
        Cursor replaced = queued(1);
        Cursor current = queued(1);
        assertThatThrownBy(() -> progress.transferStarted(replaced)).isInstanceOf(AssertionError.class);
        progress.exhausted(replaced);
        assertThat(progress.isCurrent(current)).isTrue();
    }
}
