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
            + "|Rumor|Config|host\\.Subscription|tcp\\.Address|protocol\\.Settings\\$WhenFull"
            + ")(\\$.+)?");

    /// Public types also have undocumented methods for the daemon, such as `Rumor.host` and the callbacks of
    /// `NodeObserver`. A method is internal if its signature contains one of these types.
    static final Pattern INTERNAL_TYPE = Pattern.compile("Ldev/rumor/("
            + "tcp/(?!Address;)|protocol/(?!Settings\\$WhenFull;)"
            + "|wire/|settings/|node/AssembledNode;|host/(RunningNode|QueueLevel))");

    private PublicApi() {}
}
