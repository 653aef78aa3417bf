/// Checks the guarantees of caches with real applications, on five hosts that share one PostgreSQL. [Scenario] has the
/// faults, and [Checker] the rules.
///
/// The Django site and the Node.js service are in `src/test/frameworks`, and the Spring service is in
/// `compatibility/spring-cache`. They use the cache `rows` with the number of a row as the key, and serve the same
/// requests:
///
/// | Request | Action | Answer |
/// |---|---|---|
/// | `GET /ROW/REQUEST` | reads the row through the cache | its version, and the `REQUEST` that has loaded it |
/// | `POST /ROW/VERSION` | saves the row, and purges it | `confirmed` or `unconfirmed` |
///
/// The frameworks only count an unconfirmed purge, so their applications compare this counter before and after a save.
/// This is exact, because a process handles one save at a time.
@NullMarked
package dev.rumor.frameworks;

import org.jspecify.annotations.NullMarked;
