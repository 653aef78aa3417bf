package dev.rumor.history;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// The history files in the data directory. Only the owner can read them.
class DiskMedium implements HistoryMedium {

    /// The history leaves this much of the disk to the record log.
    private static final long MIN_FREE_BYTES = 2 << 20;

    private static final Set<OpenOption> OPTIONS = Set.of(
            StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE, LinkOption.NOFOLLOW_LINKS);

    private final Path directory;
    private final Map<String, FileChannel> open = new HashMap<>();

    /// Some network file systems always report 0.
    private final long totalSpace;

    DiskMedium(Path directory) {
        this.directory = directory;
        this.totalSpace = directory.toFile().getTotalSpace();
    }

    @Override
    public Map<String, Long> sizes() throws IOException {
        Map<String, Long> sizes = new HashMap<>();
        try (var files = Files.newDirectoryStream(directory, PREFIX + "*")) {
            for (Path each : files) {
                sizes.put(each.toFile().getName(), Files.size(each));
            }
        }
        return sizes;
    }

    private FileChannel channel(String name) throws IOException {
        FileChannel channel = open.get(name);
        if (channel == null) {
            var ownerOnly = PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"));
            channel = FileChannel.open(directory.resolve(name), OPTIONS, ownerOnly);
            open.put(name, channel);
        }
        return channel;
    }

    @Override
    public void append(String name, ByteBuffer bytes) throws IOException {
        if (totalSpace > 0 && directory.toFile().getUsableSpace() < MIN_FREE_BYTES + bytes.remaining()) {
            throw new IOException("the disk is almost full");
        }
        FileChannel channel = channel(name);
        while (bytes.hasRemaining()) {
            channel.write(bytes, channel.size());
        }
    }

    @Override
    public void read(String name, long position, ByteBuffer into) throws IOException {
        FileChannel channel = channel(name).position(position);
        int count = 0;
        while (into.hasRemaining() && count >= 0) {
            count = channel.read(into);
        }
    }

    @Override
    public void rename(String from, String to) throws IOException {
        release();
        Files.move(directory.resolve(from), directory.resolve(to), StandardCopyOption.ATOMIC_MOVE);
    }

    @Override
    public void delete(String name) throws IOException {
        release();
        Files.deleteIfExists(directory.resolve(name));
    }

    @Override
    public void sync(String name) throws IOException {
        channel(name).force(false);
    }

    @Override
    public void release() throws IOException {
        List<FileChannel> channels = List.copyOf(open.values());
        open.clear();
        for (FileChannel each : channels) {
            each.close();
        }
    }

    @Override
    public long capacity() {
        return totalSpace == 0 ? Long.MAX_VALUE : totalSpace / 16;
    }
}
