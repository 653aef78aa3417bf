/// Combines the entries of all members with the member list into an immutable catalogue, which any thread can read. An
/// unchanged service keeps its object, so a front end can keep encoded answers with it.
///
/// An external node has no owner. The node, each instance and each check are permanent entries that any member can
/// write.
///
/// | Class | Purpose |
/// |---|---|
/// | `CatalogBuilder`, `ServiceBuilder`, `CatalogMembers` | follow the changes |
/// | `PublishedCatalog` | the newest catalogue, and the requests that wait for the next one |
/// | `CatalogView`, `CatalogService` | the catalogue of one moment |
/// | `ExternalHosts`, `ExternalHost` | add external nodes to the catalogue |
/// | `ExternalServices`, `ExternalEdit` | turn a request about an external node into entries |
/// | `SortedTree`, `Lazy` | share unchanged parts, and compute a part when it is read |
///
/// This package is internal and can change in any release.
@NullMarked
package dev.rumor.services.catalog;

import org.jspecify.annotations.NullMarked;
