/// The indexes of the Consul API. Consul takes them from its replicated log. Rumor has no such order, so each daemon
/// numbers the changes that it serves.
@NullMarked
package dev.rumor.consul.index;

import org.jspecify.annotations.NullMarked;
