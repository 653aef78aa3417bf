package dev.rumor.http;

@FunctionalInterface
public interface RouteHandler {

    /// Runs on the HTTP event loop, so it must not block. To wait, it returns an [ApiResponse.Pending].
    ///
    /// @throws HttpError to answer with an error
    ApiResponse handle(ApiRequest request);
}
