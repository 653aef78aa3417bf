package dev.rumor.client;

/// An event that a reader receives: a record, or a gap.
public sealed interface ReadEvent {

    /// The reader's position after this event. To continue at this position, on any node of the cluster, use
    /// [ReadOptions#after]. A cursor usually has a few hundred characters and needs no quoting in URLs and
    /// shells.
    String cursor();

    record Received(ReceivedRecord record, String cursor) implements ReadEvent {}

    /// Records that were deleted before the reader received them.
    record Gap(RecordRange records, String cursor) implements ReadEvent {}
}
