package dev.rumor.node;

import dev.rumor.protocol.Settings;

/// Starts nodes that announce an earlier release to their cluster.
public final class EarlierRelease {

    private EarlierRelease() {}

    public static TestNodes nodes(String version) {
        return new TestNodes((settings, observer) -> Rumor.start(
                Config.of(settings),
                observer,
                own -> Settings.of(own.name(), own.cluster(), own.addresses(), true, version)
                        .withForgetAfter(true, own.forgetAfter())));
    }
}
