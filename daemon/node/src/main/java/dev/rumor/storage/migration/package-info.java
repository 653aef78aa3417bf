/// Reads the local files of earlier releases, and converts them before a node starts. [DirectoryMigration] has the
/// order of the steps. The data of every release must open, so these readers are never deleted.
///
/// A reader belongs here if a node needs it once: the log of release 0.1, and the files with the keys, the notes and
/// the history of releases 0.2 and 0.3. Releases up to 0.7 also wrote the latter at a clean stop, while their cluster
/// version was below 0.4.
///
/// Old forms of replicated data do not belong here. Records, keys and member entries are hashed or signed, so no node
/// can convert them, and the running code reads them as they are. The same applies to files that a migration never
/// sees, such as backups, secrets and the directories of jobs.
///
/// This package is internal and can change in any release.
package dev.rumor.storage.migration;
