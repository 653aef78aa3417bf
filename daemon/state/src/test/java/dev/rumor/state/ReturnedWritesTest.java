package dev.rumor.state;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.protocol.Status;
import dev.rumor.protocol.log.Position;
import java.util.List;
import org.junit.jupiter.api.Test;

class ReturnedWritesTest {

    private final TestNode returning = new TestNode("returning");
    private final TestNode other = new TestNode("other");

    @Test
    void valuesFromTheLogAreRepeatedAndDeletionsAreNot() {
        returning.put("kept", "a");
        returning.put("gone", "a");
        returning.delete("gone");
        other.now += 1;
        other.delete("unrelated");
        other.removeTombstones(other);
        returning.syncFrom(other);

        assertThat(returning.writes.repeat(readLog().records()))
                .usingRecursiveFieldByFieldElementComparator()
                .containsExactly(Draft.put("kept", new byte[] {'a'}));
    }

    private ReturnedWrites readLog() {
        long last = returning.log.getLast().id().number();
        Status.LogStatus log = new Status.LogStatus(returning.origin, Position.START, new Position(last, 0), 0);
        ReturnedWrites returned = new ReturnedWrites(null, log, -1);
        List<LoggedRecord> records = returning.log.stream()
                .map(each -> new LoggedRecord(
                        each.id().number(), each.clock(), each.record().encode()))
                .toList();
        returned.received(last, records);
        return returned;
    }
}
