package dev.rumor.trial;

import dev.rumor.acceptance.DaemonProcess;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// A cluster of daemon processes `n1`, `n2` and so on, each with a data directory.
record Daemons(List<DaemonProcess> all) implements AutoCloseable {

    /// Does not start the daemons.
    ///
    /// @param directory for their data and logs
    static Daemons of(Path directory, int count, String... flags) {
        List<Integer> ports = DaemonProcess.freePorts(count);
        List<DaemonProcess> all = new ArrayList<>();
        for (int k = 0; k < count; k++) {
            List<Integer> seeds = new ArrayList<>(ports);
            seeds.remove(k);
            all.add(new DaemonProcess(directory, "n" + (k + 1), ports.get(k), seeds, flags));
        }
        return new Daemons(all);
    }

    Daemons withOptimizingCompiler() {
        all.forEach(DaemonProcess::withOptimizingCompiler);
        return this;
    }

    Daemons start() {
        all.forEach(DaemonProcess::start);
        all.forEach(DaemonProcess::awaitReady);
        return this;
    }

    List<NodeReader> readers() {
        return all.stream()
                .map(each -> new NodeReader(each.name(), each.address()))
                .toList();
    }

    @Override
    public void close() {
        all.forEach(DaemonProcess::close);
    }
}
