/// The interface of the one store of a replica, and its implementation in memory.
/// This package is internal and can change in any release.
@NullMarked
package dev.rumor.state.store;

import org.jspecify.annotations.NullMarked;
