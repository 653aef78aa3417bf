/// The version of a cluster, which decides what its members may write.
@NullMarked
package dev.rumor.protocol.version;

import org.jspecify.annotations.NullMarked;
