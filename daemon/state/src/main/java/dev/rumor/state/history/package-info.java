/// The earlier values of the keys.
///
/// Each write names the write that it has replaced, so the history of a key shows its own gaps, whatever has
/// caused them. This fails only for keys whose tombstone the map has removed. For these, the history has a
/// *horizon*: the last time at which it may have missed a write.
/// A gap also arises if commits have failed until twice the size of one was waiting, or if a key has expired, lost its
/// tombstone or received a late value between identical writes that the history has dropped. If a copy of the keys is
/// ahead of a log, the node still reads those records for the history. The current value is stored only when it is
/// replaced, so the author of a copied one may be unknown.
///
/// A full history shrinks to these shares: 1/2 for the previous value of each key; the rest of that half, but at least
/// 1/16, for older values; and 1/16 each for the names of other deleted keys and the authors of other current values.
/// Values form groups by size (below 1 KiB, 8 KiB, 64 KiB and so on), and a folder has its own groups if it uses 1/32
/// of the history.
///
/// This package is internal and can change in any release.
@NullMarked
package dev.rumor.state.history;

import org.jspecify.annotations.NullMarked;
