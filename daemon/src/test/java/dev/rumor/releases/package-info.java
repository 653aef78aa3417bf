/// Checks that programs for earlier releases keep working, and that a cluster can be upgraded.
package dev.rumor.releases;
