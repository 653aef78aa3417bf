/// The handling of requests that all routes share.
///
/// | Class | Purpose |
/// |---|---|
/// | `RouteTable` | collects the routes, and checks the common parameters |
/// | `ConsulRequest` | a request that has passed these checks |
/// | `ConsulDialect` | the form of tokens and errors |
/// | `Unsupported` | explains the features that Rumor does not provide |
/// | `BlockingQueries` | holds a read until its result differs |
/// | `QueryResult`, `ResultCache` | encoded results that clients share |
/// | `QueryResponses` | puts the indexes for one client into a result |
@NullMarked
package dev.rumor.consul.query;

import org.jspecify.annotations.NullMarked;
