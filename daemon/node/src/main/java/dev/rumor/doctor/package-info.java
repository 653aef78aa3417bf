/// Collects the findings of `rumor doctor`. Members exchange messages only while a client asks, and store nothing.
/// All methods run on the event loop.
///
/// This package is internal and can change in any release.
@NullMarked
package dev.rumor.doctor;

import org.jspecify.annotations.NullMarked;
