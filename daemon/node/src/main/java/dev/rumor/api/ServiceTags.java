package dev.rumor.api;

import dev.rumor.client.ServiceInstance;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// The tags of some instances, in lower case. A set of strings is much larger than the tags in the catalogue, so a
/// service with very many different tags gets none, and each question visits its instances.
public final class ServiceTags {

    private static final int MAX_INDEX_BYTES = 2 << 20;
    private static final int TAG_BYTES = 80;

    private final List<ServiceInstance> instances;
    private final @Nullable Set<String> index;

    public ServiceTags(List<ServiceInstance> instances) {
        this.instances = instances;
        this.index = index(instances);
    }

    private static @Nullable Set<String> index(List<ServiceInstance> instances) {
        Set<String> tags = new HashSet<>();
        long bytes = 0;
        for (ServiceInstance instance : instances) {
            for (String tag : instance.definition().tags()) {
                bytes += tags.add(tag.toLowerCase(Locale.ROOT)) ? TAG_BYTES + 2L * tag.length() : 0;
            }
            if (bytes > MAX_INDEX_BYTES) {
                return null;
            }
        }
        return tags;
    }

    public boolean contains(String tag) {
        return index == null ? anyMatch(tag::equals) : index.contains(tag);
    }

    public boolean anyMatch(Predicate<String> test) {
        return index == null
                ? instances.stream().anyMatch(each -> has(each, test))
                : index.stream().anyMatch(test);
    }

    public static boolean has(ServiceInstance instance, Predicate<String> test) {
        return instance.definition().tags().stream().anyMatch(tag -> test.test(tag.toLowerCase(Locale.ROOT)));
    }
}
