/// `trial caches`, the benchmark of the caches in each language. It exits with 1 if it misses a target.
@NullMarked
package dev.rumor.trial.caches;

import org.jspecify.annotations.NullMarked;
