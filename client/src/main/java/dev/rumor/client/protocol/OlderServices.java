package dev.rumor.client.protocol;

import dev.rumor.client.CheckDefinition;
import dev.rumor.client.ServiceDefinition;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// The parts of a definition that release 0.3 understands. It ignores unknown fields, but drops an instance whose tags
/// exceed its limits. The further tags therefore have a field of their own.
@NullMarked
public final class OlderServices {

    public static final String MORE_TAGS = "more than 128 tags, 2048 characters in a tag or 16384 in all tags";

    private static final int MAX_TAGS = 128;
    private static final int MAX_TAG = 2048;
    private static final int MAX_TOTAL = 16_384;

    private OlderServices() {}

    /// The longest beginning of the tags that release 0.3 accepts.
    public static List<String> firstTags(ServiceDefinition service) {
        int count = 0;
        int total = 0;
        for (String tag : service.tags()) {
            total += tag.length();
            if (count == MAX_TAGS || tag.length() > MAX_TAG || total > MAX_TOTAL) {
                break;
            }
            count++;
        }
        return service.tags().subList(0, count);
    }

    public static List<String> moreTags(ServiceDefinition service) {
        return service.tags().subList(firstTags(service).size(), service.tags().size());
    }

    public static List<String> allTags(List<String> first, List<String> more) {
        return more.isEmpty()
                ? first
                : Stream.concat(first.stream(), more.stream()).toList();
    }

    public static boolean knows(CheckDefinition.Kind kind) {
        return kind == CheckDefinition.Kind.HTTP
                || kind == CheckDefinition.Kind.TCP
                || kind == CheckDefinition.Kind.TTL;
    }

    /// Names a feature that a daemon of release 0.3 would ignore or refuse.
    public static Optional<String> missingFeature(ServiceDefinition service) {
        if (!service.taggedAddresses().isEmpty()) {
            return Optional.of("tagged addresses");
        } else if (!moreTags(service).isEmpty()) {
            return Optional.of(MORE_TAGS);
        }
        return service.checks().stream()
                .flatMap(check -> missingFeature(check).stream())
                .findFirst();
    }

    public static Optional<String> missingFeature(CheckDefinition check) {
        if (!knows(check.kind())) {
            return Optional.of(check.kind().label() + " checks");
        } else if (check.usesTls() || !check.tlsServerName().isEmpty()) {
            return Optional.of("these TLS options of checks");
        } else if (check.followsRedirects()) {
            return Optional.of("checks that follow redirects");
        }
        return check.hasThresholds() ? Optional.of("thresholds of checks") : Optional.empty();
    }
}
