package dev.rumor.host;

import org.jspecify.annotations.NullMarked;

/// The result of `dev.rumor.Rumor.subscribe`, as in release 0.1.
///
/// @deprecated use `dev.rumor.node.ListenerSubscription`
@Deprecated(since = "0.2")
@NullMarked
public abstract class Subscription implements AutoCloseable {

    // Not an interface, because programs that were compiled against 0.1 call the methods of a class.
    protected Subscription() {}

    public abstract boolean isClosed();

    @Override
    public abstract void close();
}
