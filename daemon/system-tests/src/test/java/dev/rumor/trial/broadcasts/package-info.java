/// `trial broadcasts` measures what an application gets from three daemons with a secret, on disk. The publisher uses
/// one daemon, and each other daemon has a subscriber. The trial fails if a subscriber lacks a record.
///
/// The clients of each system run in a process of their own, so that another release uses its own jars.
@NullMarked
package dev.rumor.trial.broadcasts;

import org.jspecify.annotations.NullMarked;
