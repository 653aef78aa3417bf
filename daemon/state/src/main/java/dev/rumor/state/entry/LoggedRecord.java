package dev.rumor.state.entry;

/// A record of the log that contains changes of the map.
///
/// @param clock see [dev.rumor.protocol.log.Run#clock]
/// @param content an encoded [StateRecord]
/// @param problem why the host cannot extract the content from the record; empty if it can
/// @param topic names the author for the history; the map ignores it
public record LoggedRecord(long number, long clock, byte[] content, String problem, String topic) {

    public LoggedRecord(long number, long clock, byte[] content) {
        this(number, clock, content, "", "");
    }

    public StateRecord decode() throws InvalidStateException {
        if (!problem.isEmpty()) {
            throw new InvalidStateException(problem);
        }
        return StateRecord.decode(content);
    }

    /// Whether a failure of [#decode] means that no release can decode the record. All of them know the first
    /// format completely.
    public boolean isInvalidInAllReleases() {
        return content.length > 0 && content[0] == Format.POSITIONAL.number;
    }
}
