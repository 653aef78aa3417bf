/// Helpers for everything that serves a port. They know nothing about a node.
///
/// This package is internal and can change in any release.
package dev.rumor.net;
