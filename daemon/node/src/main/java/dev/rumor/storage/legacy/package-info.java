/// Reads and writes the files of earlier releases.
package dev.rumor.storage.legacy;
