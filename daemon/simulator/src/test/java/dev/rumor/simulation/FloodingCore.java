package dev.rumor.simulation;

import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.log.Hash;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Position;
import dev.rumor.protocol.log.Run;
import dev.rumor.protocol.message.Message;
import dev.rumor.protocol.version.ClusterVersion;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// A minimal core that tests the simulator: it connects to all members and sends them its own new records, once.
final class FloodingCore implements Core {

    private static final Message.Delivery DELIVERY = new Message.Delivery(false, false);

    private final String name;
    private final List<Long> links = new ArrayList<>();
    private final Map<Origin, Position> ends = new HashMap<>();
    private Origin origin;
    private final List<Run.Draft> drafts = new ArrayList<>();
    private boolean isWriting;
    private Position written;
    private long reference;

    /// @param name of the node
    FloodingCore(String name) {
        this.name = name;
    }

    /// The number of origins from which this node has stored records.
    int origins() {
        return ends.size();
    }

    @Override
    public List<Effect> handle(Event event, long now) {
        return switch (event) {
            case Event.Started started -> start(started);
            case Event.OriginOpened _ -> List.of(new Effect.Ready(origin));
            case Event.Connected(long link, boolean isDialler) ->
                isDialler ? List.of(new Effect.Send(List.of(link), hello())) : List.of();
            case Event.Received(long link, Message.Hello hello) -> identify(link, hello);
            case Event.Disconnected disconnected -> {
                links.remove(disconnected.link());
                yield List.of();
            }
            case Event.BroadcastRequested request -> {
                drafts.add(request.draft());
                yield isWriting ? List.of() : List.of(appendDrafts());
            }
            case Event.Stored stored -> stored(stored);
            case Event.Received(long _, Message.Runs message) -> receive(message.runs());
            case Event.Received(long link, Message.Ping ping) ->
                List.of(new Effect.Send(List.of(link), new Message.Pong(ping.number())));
            case Event.StoreFailed failed -> List.of(new Effect.Stop(failed.reason()));
            default -> List.of();
        };
    }

    private List<Effect> start(Event.Started started) {
        for (Event.StoredLog log : started.logs()) {
            ends.put(
                    log.origin(),
                    log.runEnds().isEmpty() ? log.begin() : log.runEnds().getLast());
        }
        boolean hasOrigin = started.origin().isPresent();
        origin = started.origin().orElse(new Origin(name, (int) (Hash.of(name) & Origin.MAX_TAG)));
        written = ends.getOrDefault(origin, Position.START);
        List<Effect> effects = new ArrayList<>();
        effects.add(hasOrigin ? new Effect.Ready(origin) : new Effect.OpenOrigin(origin));
        for (var entry : started.entries()) {
            String member = entry.origin().name();
            if (member.compareTo(name) > 0) {
                effects.add(new Effect.Connect(member, List.of(member + ":7400")));
            }
        }
        return effects;
    }

    private Message hello() {
        return new Message.Hello(
                "cluster", Message.PROTOCOL, origin, 1, 1, false, 0, "test", ClusterVersion.LOWEST, null);
    }

    private List<Effect> identify(long link, Message.Hello hello) {
        Effect accept = new Effect.Accept(link, hello.origin().name());
        boolean isAnswer = hello.origin().name().compareTo(name) > 0;
        links.add(link);
        return isAnswer ? List.of(accept) : List.of(new Effect.Send(List.of(link), hello()), accept);
    }

    /// Only one write can be in progress, because the next run needs the position of the previous one.
    private Effect appendDrafts() {
        isWriting = true;
        List<Run.Draft> next = List.copyOf(drafts);
        drafts.clear();
        return new Effect.AppendOwn(origin, written, written.number() + 1, 0, next);
    }

    private List<Effect> stored(Event.Stored stored) {
        ends.put(stored.origin(), stored.upTo());
        if (!stored.origin().equals(origin)) {
            return List.of();
        }
        written = stored.upTo();
        isWriting = false;
        Effect send = new Effect.SendRuns(
                ++reference, List.copyOf(links), DELIVERY, origin, stored.after(), stored.upTo(), 1 << 20);
        return drafts.isEmpty() ? List.of(send) : List.of(send, appendDrafts());
    }

    private List<Effect> receive(List<Run> runs) {
        List<Effect> effects = new ArrayList<>();
        for (Run run : runs) {
            if (run.previous().equals(ends.getOrDefault(run.origin(), Position.START))) {
                ends.put(run.origin(), run.end());
                effects.add(new Effect.Append(run));
            }
        }
        return effects;
    }
}
