/// Daemons in containers, for the integration tests of applications: [dev.rumor.testcontainers.RumorContainer] and
/// [dev.rumor.testcontainers.RumorContainerCluster].
/// This package needs Java 17, and uses only the API of the Docker engine.
///
/// This package is public API, see `docs/guides/testcontainers.md`.
@NullMarked
package dev.rumor.testcontainers;

import org.jspecify.annotations.NullMarked;
