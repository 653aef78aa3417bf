/// The backup file: its format, its creation from a running node, and the two ways to restore it.
///
/// This package is internal and can change in any release.
@NullMarked
package dev.rumor.backup;

import org.jspecify.annotations.NullMarked;
