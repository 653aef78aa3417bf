/// The version of a cluster, which decides what its members may write.
///
/// This package is internal and can change in any release.
@NullMarked
package dev.rumor.protocol.version;

import org.jspecify.annotations.NullMarked;
