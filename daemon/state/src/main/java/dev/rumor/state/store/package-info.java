/// The interface of the one store of a replica, and its implementation in memory.
@NullMarked
package dev.rumor.state.store;

import org.jspecify.annotations.NullMarked;
