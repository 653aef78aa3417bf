package dev.rumor.client;

import org.jspecify.annotations.NullMarked;

/// The name of [ReadEvent] in release 0.1. Each event is a `Told`.
///
/// It inherits the nested records, so `Told.Received` and `Told.Gap` are the same classes as [ReadEvent.Received] and
/// [ReadEvent.Gap]. It permits only these two, so a `switch` over a [ReadEvent] needs no case for it.
///
/// @deprecated use [ReadEvent]
@Deprecated(since = "0.2")
@NullMarked
public sealed interface Told extends ReadEvent permits ReadEvent.Received, ReadEvent.Gap {}
