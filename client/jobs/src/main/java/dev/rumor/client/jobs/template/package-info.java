/// The templates of `rumor apply`: a strict subset of Pebble, with limits of time and memory.
///
/// This package is internal and can change in any release.
package dev.rumor.client.jobs.template;
