/// Services, health checks and member tags. [dev.rumor.services.ServiceEngine] connects the parts.
///
/// The replicated map is the only storage: each instance is one system entry of its member. `CatalogBuilder` reads
/// the entries of all members, `RegistrationStore` reads and writes those of this member, and `CheckRunner` runs
/// their checks. They share one serial executor, so they need no locks and do not delay the event loop.
///
/// This package is internal and can change in any release.
@NullMarked
package dev.rumor.services;

import org.jspecify.annotations.NullMarked;
