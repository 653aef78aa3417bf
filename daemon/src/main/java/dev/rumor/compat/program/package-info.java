/// The deprecated names of release 0.1 in the program `rumor`, see `docs/reference/release-0.1.md`.
@NullMarked
package dev.rumor.compat.program;

import org.jspecify.annotations.NullMarked;
