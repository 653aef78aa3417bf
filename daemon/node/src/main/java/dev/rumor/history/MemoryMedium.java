package dev.rumor.history;

import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/// The history files of an ephemeral node.
final class MemoryMedium implements HistoryMedium {

    /// The parts of each file, by their end.
    private final Map<String, TreeMap<Long, byte[]>> files = new HashMap<>();

    @Override
    public Map<String, Long> sizes() {
        Map<String, Long> sizes = new HashMap<>();
        files.forEach((name, parts) -> sizes.put(name, parts.lastKey()));
        return sizes;
    }

    @Override
    public void append(String name, ByteBuffer bytes) {
        byte[] part = new byte[bytes.remaining()];
        bytes.get(part);
        TreeMap<Long, byte[]> parts = files.computeIfAbsent(name, any -> new TreeMap<>());
        parts.putIfAbsent((parts.isEmpty() ? 0 : parts.lastKey()) + part.length, part);
    }

    @Override
    public void read(String name, long position, ByteBuffer into) {
        TreeMap<Long, byte[]> parts = files.getOrDefault(name, new TreeMap<>());
        var rest = parts.tailMap(position, false).entrySet().iterator();
        while (into.hasRemaining() && rest.hasNext()) {
            Map.Entry<Long, byte[]> part = rest.next();
            int length = part.getValue().length;
            int unread = (int) Math.min(length, part.getKey() - position);
            into.put(part.getValue(), length - unread, Math.min(unread, into.remaining()));
        }
    }

    @Override
    public void rename(String from, String to) {
        files.put(to, Objects.requireNonNull(files.remove(from)));
    }

    @Override
    public void delete(String name) {
        files.remove(name);
    }
}
