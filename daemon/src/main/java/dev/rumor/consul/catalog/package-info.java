/// Serves `/v1/catalog` and `/v1/health`: the services of the whole cluster.
///
/// | Class | Purpose |
/// |---|---|
/// | `CatalogRoutes` | the reads, with blocking queries and cached results |
/// | `CatalogWrites` | changes external nodes |
/// | `CatalogQuery`, `RowSelection` | select and order the rows of a result |
/// | `CatalogShapes`, `CheckRow`, `ExternalFields` | the JSON of the rows |
/// | `CatalogVersions` | the indexes of the rows |
@NullMarked
package dev.rumor.consul.catalog;

import org.jspecify.annotations.NullMarked;
