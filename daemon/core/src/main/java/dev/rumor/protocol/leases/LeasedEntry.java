package dev.rumor.protocol.leases;

import dev.rumor.protocol.log.Origin;

/// The entry of a consumer or a job whose processes can hold leases.
///
/// @param hash differs for each writer, name and value, and so for each term
/// @param silenceMillis the [Leases#silenceMillis] of the writer
public record LeasedEntry(Origin writer, long hash, long term, long silenceMillis) {}
