/// The store of the keys on disk, and its thread.
/// This package is internal and can change in any release.
@NullMarked
package dev.rumor.storage.keys;

import org.jspecify.annotations.NullMarked;
