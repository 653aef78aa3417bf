/// The benchmarks of consumers: `trial consumer-rate`, `trial client-rate`, `trial handled-wait` and
/// `trial idle-consumers`. Rumor always has a secret, and its data on disk. Each trial exits with 1 if it misses
/// its target.
@NullMarked
package dev.rumor.trial.consumers;

import org.jspecify.annotations.NullMarked;
