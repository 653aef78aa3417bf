package dev.rumor.state;

import dev.rumor.protocol.Event;
import dev.rumor.protocol.Status;
import dev.rumor.protocol.log.Origin;
import dev.rumor.state.entry.StateEvent;
import dev.rumor.state.entry.StateRecord;
import java.util.List;

/// A host that has no members and does nothing. A test overrides the methods that it needs.
public class IdleHost implements Replica.Host {

    public static final Origin SELF = new Origin("self", 1);

    @Override
    public void read(long read, Origin origin, long after, long upTo) {}

    @Override
    public void send(long link, byte[] message) {}

    @Override
    public Status status() {
        return new Status(SELF, true, List.of(), List.of(), 0, 0);
    }

    @Override
    public void warn(String text) {}

    @Override
    public void append(StateRecord record) {}

    @Override
    public void post(Event event) {}

    @Override
    public void changed(List<StateEvent> events) {}

    @Override
    public long nanos() {
        return 0;
    }

    @Override
    public long wallMillis() {
        return 1;
    }
}
