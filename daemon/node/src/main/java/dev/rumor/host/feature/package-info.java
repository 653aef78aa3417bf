/// The border between a host and the features that run on it.
///
/// | Class | Purpose |
/// |---|---|
/// | `NodeFeature` | the calls from the host to a feature |
/// | `FeatureHost` | the calls from a feature to the host |
/// | `FeatureList` | calls all features in their order |
/// | `HostedKeys`, `HostedLineage` | the further calls that only the keys receive |
///
/// This package is internal and can change in any release.
@NullMarked
package dev.rumor.host.feature;

import org.jspecify.annotations.NullMarked;
