/// The HTTP interface of a node. [dev.rumor.http.api.Routes] lists all paths; each `…Endpoint` class contains
/// the handlers of some paths. They only translate requests into calls of a [dev.rumor.api.Session], which checks
/// rights and limits and sets deadlines. All handlers run on the HTTP event loop.
package dev.rumor.http.api;
