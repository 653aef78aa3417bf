/// An HTTP server with strict limits. [dev.rumor.http.HttpServer] accepts connections and passes each request to
/// the [dev.rumor.http.RouteHandler] of its [dev.rumor.http.Route]. It has an event loop of its own, so HTTP
/// clients do not delay the node. No request occupies a thread while it waits. `http.api` defines the routes.
package dev.rumor.http;
