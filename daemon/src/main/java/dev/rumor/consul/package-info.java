/// The part of Consul's HTTP API that needs no consensus. It translates requests for the node API.
///
/// [ConsulRoutes] combines the routes of the subpackages. Each of them uses only the earlier ones.
///
/// | Package | Purpose |
/// |---|---|
/// | `index` | counts and saves the indexes |
/// | `syntax` | JSON, HCL, filters, and the literals of Go |
/// | `definitions` | reads the definitions of services and checks |
/// | `query` | the rules that all routes share, and blocking queries |
/// | `kv`, `events`, `catalog`, `agent` | the routes |
/// | `migration` | examines a Consul agent for `rumor consul check` |
@NullMarked
package dev.rumor.consul;

import org.jspecify.annotations.NullMarked;
