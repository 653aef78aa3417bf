package dev.rumor.trial.consul;

import java.time.Duration;

/// Repeats measurements in turn, so that a change in the speed of the machine affects all of them.
///
/// @param duration of each measurement with a load
public record Rounds(int count, Duration duration) {

    public interface Measurement {
        double run(Duration duration) throws Exception;
    }

    /// Returns the figures of each measurement. Each round begins with another measurement.
    public double[][] alternate(Measurement... measurements) throws Exception {
        double[][] figures = new double[measurements.length][count];
        for (int round = 0; round < count; round++) {
            for (int k = 0; k < measurements.length; k++) {
                int next = (round + k) % measurements.length;
                figures[next][round] = measurements[next].run(duration);
            }
        }
        return figures;
    }

    /// Runs a measurement several times without using its figures. The repetition lets the JVM also compile the
    /// code for new and closed connections.
    public void warmUp(int times, Measurement measurement) throws Exception {
        for (int k = 0; k < times; k++) {
            measurement.run(duration);
        }
    }
}
