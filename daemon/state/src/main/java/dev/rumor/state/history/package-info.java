/// The earlier values of the keys.
///
/// Each write names the write that it has replaced, so the history of a key shows its own gaps, whatever has
/// caused them. This fails only for keys whose tombstone the map has removed. For these, the history has a
/// *horizon*: the last time at which it may have missed a write.
/// This package is internal and can change in any release.
@NullMarked
package dev.rumor.state.history;

import org.jspecify.annotations.NullMarked;
