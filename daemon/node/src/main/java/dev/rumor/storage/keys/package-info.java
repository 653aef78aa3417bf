/// The store of the keys on disk, and its thread.
@NullMarked
package dev.rumor.storage.keys;

import org.jspecify.annotations.NullMarked;
