/// Compares the verdicts of the failure detector with the real state of the simulated network, see
/// [DetectorChecker].
@NullMarked
package dev.rumor.simulation.detection;

import org.jspecify.annotations.NullMarked;
