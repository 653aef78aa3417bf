package dev.rumor.bench;

import java.util.Arrays;
import java.util.List;

/// One figure of a measurement.
public enum Metric {
    RECORDS(LoadType.PACED, "records/s", "records_per_second", 1),
    P50(LoadType.PACED, "delivery p50, ms", "delivery_p50_ms", 1),
    P99(LoadType.PACED, "delivery p99, ms", "delivery_p99_ms", 1),
    MAX(LoadType.PACED, "delivery max, ms", "delivery_max_ms", 1),
    CPU(LoadType.PACED, "CPU, % of a core", "cpu_percent_of_core", 1),
    QUIET_CPU(LoadType.QUIET, "CPU, % of a core", "cpu_percent_of_core", 1),
    QUIET_MEMORY(LoadType.QUIET, "this process, MiB", "resident_memory_bytes", 1 << 20),
    DELIVERIES(LoadType.FLOOD, "deliveries/s, thousands", "deliveries_per_second", 1_000),
    CPU_PER_DELIVERY(LoadType.FLOOD, "CPU per delivery, µs", "cpu_us_per_delivery", 1),
    ALLOCATED(LoadType.FLOOD, "heap per delivery, B", "allocated_bytes_per_delivery", 1),
    SENT(LoadType.FLOOD, "sent per payload byte, B", "sent_bytes_per_payload_byte", 1),
    CATCH_UP(LoadType.CATCH_UP, "time to catch up, s", "seconds", 1),
    P99_BEFORE(LoadType.CATCH_UP, "p99 before, ms", "p99_before_ms", 1),
    P99_DURING(LoadType.CATCH_UP, "p99 meanwhile, ms", "p99_during_ms", 1),
    KEY_P50(LoadType.KEYS, "change p50, ms", "change_p50_ms", 1),
    KEY_P99(LoadType.KEYS, "change p99, ms", "change_p99_ms", 1),
    KEY_CPU(LoadType.KEYS, "CPU, % of a core", "cpu_percent_of_core", 1),
    MEMORY(LoadType.IDLE, "resident memory, MiB", "resident_memory_bytes", 1 << 20),
    IDLE_CPU(LoadType.IDLE, "CPU, % of a core", "cpu_percent_of_core", 1),
    STATUS(LoadType.IDLE, "rumor status, ms", "status_ms", 1),
    BROADCAST(LoadType.IDLE, "rumor broadcast, ms", "broadcast_ms", 1),
    GETS(LoadType.HTTP, "GET/s, 32 clients", "gets_per_second", 1),
    GET_P99(LoadType.HTTP, "GET p99, ms", "get_p99_ms", 1),
    CPU_PER_GET(LoadType.HTTP, "CPU per GET, µs", "cpu_us_per_get", 1),
    SINGLE_PUTS(LoadType.HTTP, "PUT/s, 1 client", "puts_per_second_of_one_client", 1),
    PUTS(LoadType.HTTP, "PUT/s, 32 clients", "puts_per_second", 1);

    final LoadType load;
    public final String label;
    final String key;

    /// The table shows the value divided by this number, and JSON the value itself.
    public final double divisor;

    Metric(LoadType load, String label, String key, double unit) {
        this.load = load;
        this.label = label;
        this.key = key;
        this.divisor = unit;
    }

    public static List<Metric> of(LoadType load) {
        return Arrays.stream(values()).filter(each -> each.load == load).toList();
    }
}
