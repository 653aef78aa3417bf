/// This module has only tests. Without this file, javac would warn that the directory of the main classes is missing.
///
/// The tests have the same packages as their helper classes in the module `daemon`.
@NullMarked
package dev.rumor.systemtests;

import org.jspecify.annotations.NullMarked;
