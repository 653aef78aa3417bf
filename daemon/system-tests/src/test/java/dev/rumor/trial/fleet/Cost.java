package dev.rumor.trial.fleet;

import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// The IP packets that hosts have sent, and the CPU time of their running processes.
@NullMarked
record Cost(double kilobytes, double cpuSeconds) {

    static Cost of(List<Host> hosts) throws IOException {
        double bytes = 0;
        long nanos = 0;
        for (Host host : hosts) {
            bytes += host.namespace.bytesSent();
            nanos += host.isRunning() ? host.cpuTime().toNanos() : 0;
        }
        return new Cost(bytes / 1e3, Timing.seconds(nanos));
    }

    Cost minus(Cost other) {
        return new Cost(kilobytes - other.kilobytes, cpuSeconds - other.cpuSeconds);
    }
}
