/// The data directory of a node.
/// This package is internal and can change in any release.
package dev.rumor.storage;
