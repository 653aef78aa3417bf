/// Services, health checks and member tags. [ServiceEngine] passes the entries of the map to the parts, and
/// [LocalServices] combines the registrations of this member with their checks.
///
/// The replicated map is the only storage: each instance is one system entry of its member. The parts share one serial
/// executor, so they need no locks and do not delay the event loop. Each uses only the earlier ones.
///
/// | Package | Purpose |
/// |---|---|
/// | `registry` | reads and writes the entries of this member |
/// | `checks` | runs their checks |
/// | `catalog` | reads the entries of all members |
///
/// This package is internal and can change in any release.
@NullMarked
package dev.rumor.services;

import org.jspecify.annotations.NullMarked;
