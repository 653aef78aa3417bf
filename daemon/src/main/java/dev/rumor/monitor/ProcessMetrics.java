package dev.rumor.monitor;

import com.sun.management.OperatingSystemMXBean;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.jvm.ClassLoaderMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmGcMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmInfoMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmMemoryMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmThreadMetrics;
import io.micrometer.core.instrument.binder.system.FileDescriptorMetrics;
import io.micrometer.core.instrument.binder.system.ProcessorMetrics;
import io.micrometer.core.instrument.binder.system.UptimeMetrics;
import io.micrometer.core.instrument.config.MeterFilter;
import java.lang.management.ManagementFactory;
import java.time.Duration;

/// Metrics of the JVM and the process. They are the same for all nodes in one process.
final class ProcessMetrics implements AutoCloseable {

    private static final double NANOS_PER_SECOND = Duration.ofSeconds(1).toNanos();

    private final JvmGcMetrics garbageCollection = new JvmGcMetrics();
    private final MeterRegistry registry;
    private boolean hasGauges;

    /// Excludes the metrics of the whole machine. Reports the CPU time in seconds, as Prometheus dashboards
    /// expect, and not in nanoseconds.
    ProcessMetrics(MeterRegistry registry) {
        this.registry = registry;
        registry.config()
                .meterFilter(MeterFilter.denyNameStartsWith("system."))
                .meterFilter(MeterFilter.deny(id -> id.getName().equals("process.cpu.time")));
        garbageCollection.bindTo(registry);
    }

    /// Adds the meters that only read current values. Until the first scrape, their classes would waste memory.
    synchronized void addGauges() {
        if (hasGauges) {
            return;
        }
        hasGauges = true;
        new JvmMemoryMetrics().bindTo(registry);
        new JvmThreadMetrics().bindTo(registry);
        new JvmInfoMetrics().bindTo(registry);
        new ClassLoaderMetrics().bindTo(registry);
        new ProcessorMetrics().bindTo(registry);
        new UptimeMetrics().bindTo(registry);
        new FileDescriptorMetrics().bindTo(registry);
        if (ManagementFactory.getOperatingSystemMXBean() instanceof OperatingSystemMXBean system) {
            FunctionCounter.builder("process.cpu", system, each -> each.getProcessCpuTime() / NANOS_PER_SECOND)
                    .description("CPU time used by the process.")
                    .baseUnit("seconds")
                    .register(registry);
        }
    }

    @Override
    public void close() {
        garbageCollection.close();
    }
}
