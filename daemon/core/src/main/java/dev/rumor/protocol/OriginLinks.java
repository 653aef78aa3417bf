package dev.rumor.protocol;

import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// For each log, the link on which the last records or receipts of its origin have arrived. In a tree, this link leads
/// towards the origin. It can have ended since.
@NullMarked
final class OriginLinks {

    private final Logs logs;
    private final Map<OriginLog, Link> links = new LinkedHashMap<>();

    OriginLinks(Logs logs) {
        this.logs = logs;
    }

    void heardFrom(OriginLog log, Link link) {
        if (links.put(log, link) == null && links.size() > logs.all().size()) {
            links.keySet().removeIf(each -> logs.get(each.origin()) != each); // forgotten logs
        }
    }

    @Nullable
    Link towards(OriginLog log) {
        return links.get(log);
    }
}
