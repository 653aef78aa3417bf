package dev.rumor.storage.log;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.storage.Disk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;

/// A simulated disk in memory. In a crash, it can lose unsynced writes, write them partially, or reorder them.
/// Tests can also make operations fail. Thread-safe.
public final class FaultyDisk implements Disk {
    private static final int SECTOR_BYTES = 512;

    /// A write since the last sync.
    ///
    /// @param bytes null if the file was truncated to `position`
    private record Write(long position, byte[] bytes) {}

    private int fullWrites;
    private long minFreeBytes = Long.MAX_VALUE;

    /// The arrays are never modified, so that both fields can share one array. This saves memory in long tests.
    private static final class Inode {
        private byte[] content = {};
        private byte[] syncedContent = {};
        private final List<Write> unsyncedWrites = new ArrayList<>();
    }

    private Map<String, Inode> files = new TreeMap<>();
    private Map<String, Inode> syncedFiles = new TreeMap<>();
    private long freeBytes = Long.MAX_VALUE;
    private int writesLeft = Integer.MAX_VALUE;
    private int syncsLeft = Integer.MAX_VALUE;
    private boolean readOnly;
    private boolean dropsUnsynced;
    private boolean rejectsDirectWrites;
    private boolean reportsSpaceOnce;
    private int directWrites;
    private long firstUnreadable = Long.MAX_VALUE;
    private int opensToFail;
    private int readsToFail;
    private int reads;

    public synchronized void setFreeSpace(long bytes) {
        freeBytes = bytes;
    }

    /// The next `count` writes succeed. All later writes fail.
    public synchronized void failAfterWrites(int count) {
        writesLeft = count;
    }

    /// The next `count` syncs succeed. All later syncs fail.
    public synchronized void failAfterSyncs(int count) {
        syncsLeft = count;
    }

    /// Some file systems open a file for direct I/O, but cannot write it.
    synchronized void rejectDirectWrites() {
        rejectsDirectWrites = true;
    }

    /// The next check finds free space, but another program takes it before the write.
    public synchronized void reportSpaceOnce() {
        reportsSpaceOnce = true;
    }

    /// The next write fails, but another file frees space before the writer can ask for the free space.
    synchronized void becomeFullForOneWrite() {
        fullWrites = 2; // a direct write is repeated as a normal one
    }

    /// The smallest free space that the disk has had.
    synchronized long minFreeSpace() {
        return minFreeBytes;
    }

    synchronized int directWrites() {
        return directWrites;
    }

    /// Like Linux, a failed sync gives up the writes, although reads still return them and the next sync succeeds.
    synchronized void dropWritesOfFailedSyncs() {
        dropsUnsynced = true;
    }

    synchronized void makeReadOnly() {
        readOnly = true;
    }

    /// Reads beyond this position of any file fail.
    public synchronized void failReadsFrom(long position) {
        firstUnreadable = position;
    }

    /// The next `count` attempts to open a file fail.
    synchronized void failNextOpens(int count) {
        opensToFail = count;
    }

    synchronized void failNextReads(int count) {
        readsToFail = count;
    }

    public synchronized void clearFaults() {
        firstUnreadable = Long.MAX_VALUE;
        freeBytes = Long.MAX_VALUE;
        writesLeft = Integer.MAX_VALUE;
        syncsLeft = Integer.MAX_VALUE;
        readOnly = false;
    }

    /// Simulates a power failure. Each sector of an unsynced write is kept or lost at random.
    public synchronized void crash(Random random) {
        boolean keepUnsyncedNames = random.nextInt(4) == 0;
        Map<String, Inode> remaining = new TreeMap<>(keepUnsyncedNames ? files : syncedFiles);
        remaining.values().forEach(inode -> {
            int mode = random.nextInt(4);
            for (Write write : inode.unsyncedWrites) {
                if (mode == 1 || mode > 1 && random.nextBoolean()) {
                    inode.syncedContent = mode == 3
                            ? applyPartially(inode.syncedContent, write, random)
                            : apply(inode.syncedContent, write);
                }
            }
            inode.unsyncedWrites.clear();
            inode.content = inode.syncedContent;
        });
        files = remaining;
        syncedFiles = new TreeMap<>(remaining);
    }

    private static byte[] applyPartially(byte[] bytes, Write write, Random random) {
        byte[] result = bytes;
        if (write.bytes == null) {
            return apply(bytes, write);
        }
        for (int k = 0; k < write.bytes.length; k += SECTOR_BYTES) {
            if (random.nextBoolean()) {
                int end = Math.min(write.bytes.length, k + 1 + random.nextInt(SECTOR_BYTES));
                result = apply(result, new Write(write.position + k, Arrays.copyOfRange(write.bytes, k, end)));
            }
        }
        return result;
    }

    private static byte[] apply(byte[] bytes, Write write) {
        if (write.bytes == null) {
            return Arrays.copyOf(bytes, (int) write.position);
        }
        byte[] result = Arrays.copyOf(bytes, Math.max(bytes.length, (int) write.position + write.bytes.length));
        System.arraycopy(write.bytes, 0, result, (int) write.position, write.bytes.length);
        return result;
    }

    synchronized void syncAll() {
        files.values().forEach(inode -> {
            inode.syncedContent = inode.content;
            inode.unsyncedWrites.clear();
        });
        syncedFiles = new TreeMap<>(files);
    }

    public synchronized byte[] bytes(String name) {
        return files.get(name).content.clone();
    }

    /// Replaces the content of a file, or creates it.
    public synchronized void replace(String name, byte[] bytes) {
        Inode inode = new Inode();
        inode.content = bytes.clone();
        inode.syncedContent = inode.content;
        files.put(name, inode);
        syncedFiles.put(name, inode);
    }

    public synchronized void flipBit(String name, long bit) {
        Inode inode = files.get(name);
        byte[] flipped = inode.content.clone();
        flipped[(int) (bit / 8)] ^= (byte) (1 << bit % 8);
        inode.content = flipped;
        inode.syncedContent = flipped;
    }

    public synchronized void removeFile(String name) {
        files.remove(name);
        syncedFiles.remove(name);
    }

    public synchronized FaultyDisk copy() {
        FaultyDisk copy = new FaultyDisk();
        files.forEach((name, inode) -> copy.replace(name, inode.content));
        return copy;
    }

    /// Returns the position of `part` in `whole`, or -1.
    public static int indexOf(byte[] whole, byte[] part) {
        for (int k = 0; k + part.length <= whole.length; k++) {
            if (whole[k] == part[0] && Arrays.equals(whole, k, k + part.length, part, 0, part.length)) {
                return k;
            }
        }
        return -1;
    }

    public synchronized List<String> segmentNames() {
        return files.keySet().stream().filter(name -> Segment.number(name) > 0).toList();
    }

    synchronized int readCount() {
        return reads;
    }

    @Override
    public synchronized List<String> fileNames() {
        return List.copyOf(files.keySet());
    }

    @Override
    public synchronized File create(String name) throws IOException {
        checkWrite();
        if (files.containsKey(name)) {
            throw new IOException("the file exists: " + name);
        }
        Inode inode = new Inode();
        files.put(name, inode);
        return new OpenFile(inode);
    }

    @Override
    public synchronized File open(String name) throws IOException {
        Inode inode = files.get(name);
        if (inode == null) {
            throw new NoSuchFileException(name);
        }
        if (opensToFail > 0) {
            opensToFail--;
            throw new FileSystemException(name, null, "Too many open files");
        }
        return new OpenFile(inode);
    }

    /// Checks the alignment of each write, as the operating system does.
    @Override
    public synchronized File openDirect(String name) throws IOException {
        return new OpenFile(((OpenFile) open(name)).inode) {
            @Override
            public void write(ByteBuffer buffer, long position) throws IOException {
                synchronized (FaultyDisk.this) {
                    assertThat(position % PAGE_BYTES).isZero();
                    assertThat(buffer.remaining() % PAGE_BYTES).isZero();
                    assertThat(buffer.alignmentOffset(buffer.position(), PAGE_BYTES))
                            .isZero();
                    if (rejectsDirectWrites) {
                        throw new IOException("Invalid argument");
                    }
                    directWrites++;
                    super.write(buffer, position);
                }
            }
        };
    }

    @Override
    public synchronized void rename(String from, String to) throws IOException {
        checkWrite();
        files.put(to, files.remove(from));
    }

    @Override
    public synchronized void delete(String name) throws IOException {
        Inode inode = files.remove(name);
        if (inode != null && freeBytes < Long.MAX_VALUE) {
            freeBytes += inode.content.length;
        }
    }

    @Override
    public synchronized void sync() throws SyncFailedException {
        checkSync();
        syncedFiles = new TreeMap<>(files);
    }

    @Override
    public synchronized boolean hasSpace(long bytes) {
        boolean hasSpace = freeBytes >= bytes || reportsSpaceOnce;
        reportsSpaceOnce = false;
        return hasSpace;
    }

    private void checkWrite() throws IOException {
        if (readOnly) {
            throw new IOException("Read-only file system");
        }
        if (writesLeft-- <= 0) {
            throw new IOException("Input/output error");
        }
    }

    private void checkSync() throws SyncFailedException {
        if (syncsLeft-- <= 0) {
            throw new SyncFailedException(new IOException("Input/output error"));
        }
    }

    private class OpenFile implements File {
        private final Inode inode;

        OpenFile(Inode inode) {
            this.inode = inode;
        }

        @Override
        public long size() {
            synchronized (FaultyDisk.this) {
                return inode.content.length;
            }
        }

        @Override
        public void read(ByteBuffer buffer, long position) throws IOException {
            synchronized (FaultyDisk.this) {
                if (readsToFail > 0 || position + buffer.remaining() > firstUnreadable) {
                    readsToFail--;
                    throw new IOException("Input/output error");
                }
                reads++;
                int count = (int) Math.min(buffer.remaining(), inode.content.length - position);
                buffer.put(inode.content, (int) position, count);
            }
        }

        @Override
        public void write(ByteBuffer buffer, long position) throws IOException {
            synchronized (FaultyDisk.this) {
                checkWrite();
                byte[] bytes = new byte[(int) Math.min(buffer.remaining(), fullWrites > 0 ? 0 : freeBytes)];
                fullWrites = Math.max(0, fullWrites - 1);
                buffer.get(bytes);
                Write write = new Write(position, bytes);
                inode.content = apply(inode.content, write);
                inode.unsyncedWrites.add(write);
                freeBytes -= freeBytes < Long.MAX_VALUE ? bytes.length : 0;
                minFreeBytes = Math.min(minFreeBytes, freeBytes);
                if (buffer.hasRemaining()) {
                    throw new IOException("No space left on device");
                }
            }
        }

        @Override
        public void truncate(long size) throws IOException {
            synchronized (FaultyDisk.this) {
                Write write = new Write(size, null);
                freeBytes += freeBytes < Long.MAX_VALUE ? inode.content.length - size : 0;
                inode.content = apply(inode.content, write);
                inode.unsyncedWrites.add(write);
            }
        }

        @Override
        public void sync() throws SyncFailedException {
            synchronized (FaultyDisk.this) {
                if (dropsUnsynced && syncsLeft <= 0) {
                    inode.unsyncedWrites.clear();
                }
                checkSync();
                if (dropsUnsynced) {
                    inode.unsyncedWrites.forEach(write -> inode.syncedContent = apply(inode.syncedContent, write));
                } else {
                    inode.syncedContent = inode.content;
                }
                inode.unsyncedWrites.clear();
            }
        }

        @Override
        public void close() {}
    }
}
