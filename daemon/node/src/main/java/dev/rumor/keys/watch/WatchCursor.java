package dev.rumor.keys.watch;

import dev.rumor.protocol.log.Origin;
import dev.rumor.state.map.WatchPosition;
import dev.rumor.wire.records.CursorCodec;
import java.lang.ref.WeakReference;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// A position in the changes of the keys. All watchers share it, so it is encoded once, and only if one of them needs
/// it. It belongs to the executor of [KeyWatchers].
@NullMarked
final class WatchCursor {

    private final WatchPosition position;
    private final StagedKeys staged;
    private final CursorCodec codec;
    private @Nullable String text;
    private Map<Origin, Long> lastMarks = Map.of();
    private String markedText = "";

    /// The argument of the last [#suffixFor]. A strong reference would keep all earlier positions in memory.
    private WeakReference<WatchCursor> suffixBase = new WeakReference<>(null);

    private String suffix = "";

    WatchCursor(ShownKeys keys, CursorCodec codec) {
        this.position = keys.position();
        this.staged = keys.staged();
        this.codec = codec;
    }

    Map<Origin, Long> parts() {
        return position.cursor();
    }

    StagedKeys staged() {
        return staged;
    }

    String text() {
        if (text == null) {
            text = codec.encode(parts());
        }
        return text;
    }

    /// Like [#text()], with additional parts. Watchers with the same rights share the result.
    String text(Map<Origin, Long> marks) {
        if (marks.isEmpty()) {
            return text();
        }
        if (!marks.equals(lastMarks)) {
            Map<Origin, Long> all = new LinkedHashMap<>(parts());
            all.putAll(marks);
            markedText = codec.encode(all);
            lastMarks = marks;
        }
        return markedText;
    }

    /// Empty if the watcher needs the whole [#text].
    String suffixFor(WatchCursor earlier) {
        if (!suffixBase.refersTo(earlier)) {
            suffixBase = new WeakReference<>(earlier);
            suffix = position.differenceFrom(earlier.position)
                    .map(difference -> CursorCodec.encodeSuffix(difference.removed(), difference.changed()))
                    .orElse("");
        }
        return suffix;
    }
}
