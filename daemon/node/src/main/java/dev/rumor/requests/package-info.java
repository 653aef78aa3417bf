/// Implements the node API on the parts of a running node. This package is internal.
@NullMarked
package dev.rumor.requests;

import org.jspecify.annotations.NullMarked;
