package dev.rumor.client;

import org.jspecify.annotations.NullMarked;

/// The name that [ReadEvent] had in release 0.1. Every event implements both interfaces.
///
/// It inherits the nested records, so `Told.Received` and `Told.Gap` are the same classes as [ReadEvent.Received] and
/// [ReadEvent.Gap]. It permits only these two, so a `switch` over a [ReadEvent] needs no case for it.
///
/// It has no annotation `Deprecated`, because the compiler infers it as the common type of the two records. Programs
/// that never name it would get warnings.
@NullMarked
public sealed interface Told extends ReadEvent permits ReadEvent.Received, ReadEvent.Gap {}
