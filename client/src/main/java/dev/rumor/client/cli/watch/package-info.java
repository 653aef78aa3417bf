/// `rumor watch`, which prints changes or applies them on a host: it writes files and runs a command. Jobs use the
/// same files, commands and gates.
///
/// This package is internal and can change in any release.
package dev.rumor.client.cli.watch;
