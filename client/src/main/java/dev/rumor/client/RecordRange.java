package dev.rumor.client;

/// Records of one origin, for example `web-1~0k3f9x/e3k9x0a1b2c4..e3k9x0a1b2c9`. Some numbers of the range can
/// be unused.
///
/// @param first the id of the first record
/// @param last the number of the last record
/// @param originKey as [ReceivedRecord#originKey]
public record RecordRange(RecordId first, long last, String originKey) {

    public RecordRange(RecordId first, long last) {
        this(first, last, "");
    }

    @Override
    public String toString() {
        return last > first.number() ? first + ".." + RecordId.format(last) : first.toString();
    }
}
