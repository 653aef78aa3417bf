package dev.rumor.simulation;

/// With `-Dtest.sample=true`, the slow simulations run fewer seeds and smaller clusters.
public final class Sample {

    public static final boolean IS_ON = Boolean.getBoolean("test.sample");

    private Sample() {}

    public static <T> T orFull(T sample, T full) {
        return IS_ON ? sample : full;
    }
}
