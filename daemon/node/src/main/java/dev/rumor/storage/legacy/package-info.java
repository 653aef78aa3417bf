/// Reads and writes the files of earlier releases.
/// This package is internal and can change in any release.
package dev.rumor.storage.legacy;
