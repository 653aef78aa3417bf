package dev.rumor.protocol.routing;

import dev.rumor.protocol.links.Link;
import dev.rumor.protocol.origins.Logs;
import dev.rumor.protocol.origins.OriginLog;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// For each log, the link on which the last records or receipts of its origin have arrived. In a tree, this link leads
/// towards the origin. It can have ended since.
@NullMarked
public final class OriginLinks {

    private final Logs logs;
    private final Map<OriginLog, Link> links = new LinkedHashMap<>();

    OriginLinks(Logs logs) {
        this.logs = logs;
    }

    public void heardFrom(OriginLog log, Link link) {
        if (links.put(log, link) == null && links.size() > logs.all().size()) {
            links.keySet().removeIf(each -> logs.get(each.origin()) != each); // forgotten logs
        }
    }

    public @Nullable Link towards(OriginLog log) {
        return links.get(log);
    }
}
