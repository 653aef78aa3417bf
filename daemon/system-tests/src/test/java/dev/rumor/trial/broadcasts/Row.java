package dev.rumor.trial.broadcasts;

/// The rows of the result, in the order of their measurement.
enum Row {
    JAVA_64("`broadcastAsync`, one record of 64 B per call, records/s", 64, Kind.JAVA),
    JAVA_1K("`broadcastAsync`, one record of 1 KiB per call, records/s", 1024, Kind.JAVA),
    HTTP_64("HTTP, one record of 64 B per request, 32 connections, records/s", 64, Kind.HTTP),
    HTTP_1K("HTTP, one record of 1 KiB per request, 32 connections, records/s", 1024, Kind.HTTP),
    BATCH_64("HTTP, 1,024 records of 64 B per request, one connection, records/s", 64, Kind.BATCH),
    BATCH_1K("HTTP, 1,024 records of 1 KiB per request, one connection, records/s", 1024, Kind.BATCH),
    SUBSCRIBER("CPU time of a Java subscriber per record of 64 B, µs", 64, Kind.SUBSCRIBER),
    LATENCY("Median time to a subscriber at 100 records/s, ms", 64, Kind.LATENCY),
    SEND_FILE("`broadcast --file`, 51 MB, ms", 1024, Kind.COMMAND),
    SEND_INPUT("`broadcast`, 51 MB from a pipe, ms", 1024, Kind.COMMAND),
    READ("`read`, 51 MB, ms", 1024, Kind.COMMAND),
    SHORT_SEND("`broadcast`, one record, ms", 64, Kind.SHORT_COMMAND),
    SHORT_READ("`read`, one record, ms", 64, Kind.SHORT_COMMAND),
    // The keys of these two rows remain in the daemons, so they come last.
    EXPORT("`export`, 51 MB, ms", 10_240, Kind.COMMAND),
    BACKUP("`backup`, 51 MB, ms", 10_240, Kind.COMMAND);

    enum Kind {
        JAVA,
        HTTP,
        BATCH,
        SUBSCRIBER,
        LATENCY,
        COMMAND,
        SHORT_COMMAND
    }

    final String title;

    /// Of each record or value.
    final int bytes;

    final Kind kind;

    Row(String title, int bytes, Kind kind) {
        this.title = title;
        this.bytes = bytes;
        this.kind = kind;
    }

    boolean isCommand() {
        return kind == Kind.COMMAND || kind == Kind.SHORT_COMMAND;
    }

    /// JetStream has no HTTP interface, so its Java client is the comparison in those rows too.
    boolean isForJetStream() {
        return !isCommand() && kind != Kind.SUBSCRIBER;
    }

    /// Release 0.6 has no batches.
    boolean isForRelease() {
        return kind != Kind.BATCH;
    }
}
