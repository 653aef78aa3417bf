package dev.rumor.api;

import dev.rumor.client.CheckDefinition;
import dev.rumor.client.ServiceDefinition;
import dev.rumor.client.TaggedAddress;
import dev.rumor.client.text.Quantity;
import java.util.Collection;
import java.util.List;

/// Estimates and limits the heap that a member needs only for its own registrations. The part that all members hold
/// counts towards the capacity of the keys.
public final class ServiceMemory {

    private static final long HEAP = Runtime.getRuntime().maxMemory();

    /// Requests can add registrations up to this size. Those of service files do not count.
    public static final long MAX_REQUESTED = HEAP / 6;

    /// For all registrations. Service files come from the operator, and must keep working after an upgrade.
    public static final long MAX_FROM_FILES = HEAP / 8 * 5;

    /// A directory can have more, from release 0.3 or from a larger heap. The checks above this size do not run.
    public static final long MAX_RUNNING = HEAP / 3 * 2;

    /// For the definitions that wait for the disk.
    public static final long MAX_WAITING = HEAP / 8;

    public static final int INSTANCE_BYTES = 400;

    /// Half of this is always in use. The rest is for its latest outputs.
    private static final int CHECK_BYTES = 4_096;

    private static final int HEADER_BYTES = 400;

    private ServiceMemory() {}

    /// An attempt copies the texts into its request.
    public static long running(CheckDefinition check) {
        return CHECK_BYTES + 2 * ofRequest(check);
    }

    public static long running(ServiceDefinition service) {
        return INSTANCE_BYTES
                + service.checks().stream().mapToLong(ServiceMemory::running).sum();
    }

    public static long waiting(CheckDefinition check) {
        return INSTANCE_BYTES + ofRequest(check) + ofTexts(List.of(check.id(), check.name(), check.notes()));
    }

    public static long waiting(ServiceDefinition service) {
        return 2 * INSTANCE_BYTES
                + ofTexts(List.of(service.id(), service.address()))
                + ofTexts(service.tags())
                + ofTexts(service.taggedAddresses().keySet())
                + ofTexts(service.taggedAddresses().values().stream()
                        .map(TaggedAddress::address)
                        .toList())
                + ofTexts(service.meta().keySet())
                + ofTexts(service.meta().values())
                + service.checks().stream().mapToLong(ServiceMemory::waiting).sum();
    }

    private static long ofRequest(CheckDefinition check) {
        return ofTexts(List.of(check.target(), check.body()))
                + 2L * check.tlsServerName().length()
                + ofTexts(check.args())
                + check.headers().values().stream()
                        .mapToLong(values -> HEADER_BYTES + ofTexts(values))
                        .sum();
    }

    private static long ofTexts(Collection<String> texts) {
        long bytes = 0;
        for (String text : texts) {
            bytes += 2 + 2L * text.length();
        }
        return bytes;
    }

    public static String describeExcess(long limit) {
        return "the instances and checks of this member need more than " + Quantity.bytes(limit)
                + " of memory, which is the limit for its heap; remove checks, or give it a larger heap (-Xmx)";
    }
}
