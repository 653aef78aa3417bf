/// The watchers of keys, and the immutable views that they read.
/// This package is internal and can change in any release.
package dev.rumor.keys.watch;
