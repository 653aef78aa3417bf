/// The parts of `rumor consul check` that examine the settings and the API of a real Consul agent.
@NullMarked
package dev.rumor.consul.migration;

import org.jspecify.annotations.NullMarked;
