package dev.rumor.history;

import dev.rumor.client.text.TerminalText;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.log.Origin;
import dev.rumor.state.entry.Change;
import dev.rumor.state.entry.StateRecordId;
import dev.rumor.state.entry.SystemKeys;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/// Collects the lines of the setting `log-changes`. They never contain a value.
final class ChangeLines {

    /// The end of each log at the start. The node applies these records again.
    private final Map<Origin, Long> logged = new HashMap<>();

    private final List<Supplier<String>> lines = new ArrayList<>();

    void start(Event.Started started) {
        for (Event.StoredLog log : started.logs()) {
            if (!log.runEnds().isEmpty()) {
                logged.put(log.origin(), log.runEnds().getLast().number());
            }
        }
    }

    void add(StateRecordId id, Change change, Authorship by) {
        if (id.number() <= logged.getOrDefault(id.origin(), 0L)) {
            return;
        }
        if (SystemKeys.contains(change.key())) {
            Purges.purgedKey(change.key(), change.value()).ifPresent(key -> add("purge", key, id, by));
        } else {
            add(change.value() == null ? "delete" : "set", change.key(), id, by);
        }
    }

    private void add(String action, String key, StateRecordId id, Authorship by) {
        lines.add(() -> {
            String author = by.author()
                    .map(each -> " author=" + quote(each.name()) + " verified=" + each.isVerified())
                    .orElse("");
            String message = by.message().isEmpty() ? "" : " message=" + quote(by.message());
            return "change: " + action + " key=" + quote(key) + " id=" + id + author + message;
        });
    }

    /// A text can end neither its field nor its line.
    private static String quote(String text) {
        return '"' + TerminalText.escape(text.replace("\\", "\\\\")).replace("\"", "\\\"") + '"';
    }

    List<Supplier<String>> take() {
        List<Supplier<String>> taken = List.copyOf(lines);
        lines.clear();
        return taken;
    }
}
