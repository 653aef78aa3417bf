package dev.rumor.wire.frame;

/// For tests of connections that never pause.
public final class NoBackpressure {

    private NoBackpressure() {}

    public static Backpressure unlimited() {
        return new Backpressure(() -> 0, 0, Runnable::run);
    }
}
