/// The requests for earlier values of the keys: pages, reverts, and the lines of changes.
///
/// This package is internal and can change in any release.
@NullMarked
package dev.rumor.keys.history;

import org.jspecify.annotations.NullMarked;
