package dev.rumor.simulation.benchmark;

import java.io.PrintStream;

/// The [RetainedSize] of the nodes that have received the median and the largest number of bytes.
public record Memory(long medianBytes, long busiestBytes) {

    static Memory of(Load received) {
        return new Memory(
                RetainedSize.of(received.medianHost().node()),
                RetainedSize.of(received.busiestHost().node()));
    }

    void print(PrintStream out) {
        out.printf(
                "  memory of the node: median member %,d KiB, busiest %,d KiB%n",
                medianBytes >> 10, busiestBytes >> 10);
    }
}
