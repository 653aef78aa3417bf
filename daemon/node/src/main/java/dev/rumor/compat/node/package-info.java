/// The deprecated names of release 0.1 in a node, see `docs/reference/release-0.1.md`.
///
/// This package is internal and can change in any release.
@NullMarked
package dev.rumor.compat.node;

import org.jspecify.annotations.NullMarked;
