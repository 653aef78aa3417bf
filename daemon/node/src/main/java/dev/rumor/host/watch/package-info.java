/// The watchers of keys, and the immutable views that they read.
package dev.rumor.host.watch;
