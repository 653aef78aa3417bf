package dev.rumor.api;

import dev.rumor.client.BackupSummary;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// The next bytes of a backup file.
///
/// @param items the number of entries and writes in these bytes
/// @param end present in the last part
@NullMarked
public record BackupPart(byte[] data, int items, Optional<BackupSummary> end) {}
