/// The parts that all commands share: options, the connection, output and exit codes.
///
/// This package is internal and can change in any release.
package dev.rumor.client.cli.common;
