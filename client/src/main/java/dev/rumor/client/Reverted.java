package dev.rumor.client;

import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// The result of a [Revert].
///
/// @param acknowledgement that of the last record; empty if no key had to change
@NullMarked
public record Reverted(RevertPlan plan, Optional<Acknowledgement> acknowledgement) {}
