/// Writes the values of keys to files, and restores the previous files after a failure. `rumor watch --write` uses
/// `KeyFiles`, and a job uses `FileSet`. Both note their files in a `FileJournal`.
///
/// This package is internal and can change in any release.
package dev.rumor.client.cli.files;
