package dev.rumor.host;

import dev.rumor.api.NodeException;
import java.util.function.Consumer;

/// Receives the result of a request to the node. Exactly one of [#succeeded] and [#failed] is called, on the
/// node's event loop.
public interface Callback<T> {

    void succeeded(T result);

    void failed(NodeException failure);

    static <T> Callback<T> of(Consumer<T> onSuccess, Consumer<NodeException> onFailure) {
        return new Callback<>() {
            @Override
            public void succeeded(T result) {
                onSuccess.accept(result);
            }

            @Override
            public void failed(NodeException failure) {
                onFailure.accept(failure);
            }
        };
    }
}
