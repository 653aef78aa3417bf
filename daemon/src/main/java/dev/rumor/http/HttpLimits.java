package dev.rumor.http;

import org.jspecify.annotations.NullMarked;

/// The limits of a server. Event streams, lists and waiting requests can each occupy only a part of the
/// connections, so there is always room for other requests and for probes.
///
/// @param streams the number of event streams; less than `connections`
/// @param bytes the total size of all request bodies, and separately of large request heads and of unsent responses
@NullMarked
public record HttpLimits(int connections, int streams, long bytes) {

    private static final int MAX_DEFAULT_CONNECTIONS = 20_000;
    private static final int MIN_DEFAULT_CONNECTIONS = 256;

    /// The heap that a connection can occupy before it counts for `bytes`. TLS needs buffers for its records.
    private static final int CONNECTION_BYTES = 16 << 10;

    private static final int TLS_CONNECTION_BYTES = 48 << 10;

    public HttpLimits(int connections, int streams) {
        this(connections, streams, Math.clamp(Runtime.getRuntime().maxMemory() / 8, 16L << 20, 256L << 20));
    }

    /// As many connections as fit into a third of the heap, and into three quarters of the file limit. The node
    /// needs the rest for its peers, its other clients and its data.
    public static int defaultConnections(long maxFiles, long heapBytes, boolean isEncrypted) {
        long byHeap = heapBytes / 3 / (isEncrypted ? TLS_CONNECTION_BYTES : CONNECTION_BYTES);
        return (int) Math.min(maxFiles / 4 * 3, Math.clamp(byHeap, MIN_DEFAULT_CONNECTIONS, MAX_DEFAULT_CONNECTIONS));
    }

    public static int defaultStreams(int connections) {
        return connections * 3 / 4;
    }

    /// The number of requests that have not ended, including streams and lists. Probes do not count.
    int requests() {
        return connections - (connections - streams) / 4;
    }

    /// The number of streamed responses that are not event streams.
    int lists() {
        return Math.max(1, (connections - streams) / 2);
    }
}
