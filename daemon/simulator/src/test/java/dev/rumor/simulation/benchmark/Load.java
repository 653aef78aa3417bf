package dev.rumor.simulation.benchmark;

import dev.rumor.simulation.SimulatedHost;
import java.io.PrintStream;
import java.util.Comparator;
import java.util.List;
import java.util.function.ToLongFunction;

/// The traffic of the median and of the busiest member in one direction. The bytes determine these two members.
public record Load(SimulatedHost medianHost, Traffic median, SimulatedHost busiestHost, Traffic busiest) {

    private static final String ROW = "    %-16s %,14.1f %,10.1f %,16.1f %,10.1f%n";

    /// @param traffic by the number of the host
    static Load of(List<SimulatedHost> hosts, Traffic[] traffic) {
        List<SimulatedHost> sorted = hosts.stream()
                .sorted(Comparator.comparingLong(host -> traffic[host.number()].bytes()))
                .toList();
        SimulatedHost median = sorted.get(sorted.size() / 2);
        SimulatedHost busiest = sorted.getLast();
        return new Load(median, traffic[median.number()].copy(), busiest, traffic[busiest.number()].copy());
    }

    /// The bytes of the busiest member, divided by those of the median one.
    public double ratio() {
        return (double) busiest.bytes() / median.bytes();
    }

    /// @param divisor 1 for totals, or the number of seconds for rates
    void print(PrintStream out, String title, double divisor) {
        out.printf(
                "  %s: the busiest member has %.2f times the bytes and %.2f times the messages of the median%n",
                title, ratio(), (double) busiest.messages() / median.messages());
        out.printf(
                "    %-16s %14s %10s %16s %10s%n",
                "", medianHost + ": bytes", "messages", busiestHost + ": bytes", "messages");
        printRow(out, "all", Traffic::bytes, Traffic::messages, divisor);
        Traffic.TYPES.stream()
                .filter(type -> median.messages(type) + busiest.messages(type) > 0)
                .sorted(Comparator.comparingLong(type -> -busiest.bytes(type)))
                .forEach(type -> printRow(
                        out, type.getSimpleName(), each -> each.bytes(type), each -> each.messages(type), divisor));
    }

    private void printRow(
            PrintStream out,
            String name,
            ToLongFunction<Traffic> bytes,
            ToLongFunction<Traffic> messages,
            double divisor) {
        out.printf(
                ROW,
                name,
                bytes.applyAsLong(median) / divisor,
                messages.applyAsLong(median) / divisor,
                bytes.applyAsLong(busiest) / divisor,
                messages.applyAsLong(busiest) / divisor);
    }
}
