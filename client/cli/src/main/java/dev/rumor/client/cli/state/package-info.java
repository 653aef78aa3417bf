/// The complete states of a watch of keys or of a service. Watchers and jobs read them, and write them to files.
///
/// This package is internal and can change in any release.
package dev.rumor.client.cli.state;
