/// The commands `broadcast`, `read`, `tail`, `members`, `status`, `leave` and `evict`. They use only
/// [dev.rumor.client.RumorClient].
///
/// [dev.rumor.client.cli.ClientProgram] runs a single command. The complete program `rumor` adds these commands
/// to its own.
///
/// This package is internal and can change in any release.
package dev.rumor.client.cli;
