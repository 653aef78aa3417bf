package dev.rumor.releases;

import java.util.regex.Pattern;

/// The part of the Java code that later releases must keep.
final class PublicApi {

    /// The types that `docs/reference/java.md` lists, as [PublicApiTest] checks. Nested types belong to their outer
    /// type.
    static final Pattern PUBLIC_TYPE = Pattern.compile("dev\\.rumor\\.("
            + "client\\.\\w+"
            + "|node\\.(Rumor|Config|ListenerSubscription)"
            + "|metrics\\.NodeMetrics|host\\.NodeObserver"
            + ")(\\$.+)?");

    private PublicApi() {}
}
