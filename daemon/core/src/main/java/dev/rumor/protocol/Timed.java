package dev.rumor.protocol;

import org.jspecify.annotations.NullMarked;

/// A component that needs an event at a certain time. The node has one alarm for all of them.
@NullMarked
public interface Timed {

    /// When this component needs the next event, or [Context#NEVER]. The call changes nothing.
    long alarm();

    /// The alarm of some component has expired, so each one checks its own times. A component that does its work after
    /// every event needs nothing here.
    default void expired() {}

    /// Combines components. Their order is the order of their effects.
    static Timed inOrder(Timed... parts) {
        return new Timed() {
            @Override
            public long alarm() {
                long first = Context.NEVER;
                for (Timed part : parts) {
                    first = Math.min(first, part.alarm());
                }
                return first;
            }

            @Override
            public void expired() {
                for (Timed part : parts) {
                    part.expired();
                }
            }
        };
    }
}
