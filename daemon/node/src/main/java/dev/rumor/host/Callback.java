package dev.rumor.host;

import dev.rumor.api.NodeException;

/// Receives the result of a request to the node. Exactly one of [#succeeded] and [#failed] is called, on the
/// node's event loop.
public interface Callback<T> {

    void succeeded(T result);

    void failed(NodeException failure);
}
