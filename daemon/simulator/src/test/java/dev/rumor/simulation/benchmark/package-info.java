/// Measures what large clusters cost their members. `swarm --benchmark` runs the full sizes, and tests run small ones.
@NullMarked
package dev.rumor.simulation.benchmark;

import org.jspecify.annotations.NullMarked;
