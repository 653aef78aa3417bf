/// The data directory of a node. Its subpackages are internal, and can change in any release.
package dev.rumor.storage;
