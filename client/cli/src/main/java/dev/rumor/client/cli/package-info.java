/// The commands that need only a connection to a daemon. They use only the public client.
///
/// [dev.rumor.client.cli.ClientProgram] runs a single command. The complete program `rumor` adds these commands
/// to its own. The subpackages in this module do not use this package.
///
/// This package is internal and can change in any release.
package dev.rumor.client.cli;
