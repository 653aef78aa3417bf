/// Implements the node API on the parts of a running node.
///
/// This package is internal and can change in any release.
@NullMarked
package dev.rumor.requests;

import org.jspecify.annotations.NullMarked;
