/// The commands' part of signed sets: the option `--sign`, and the warnings about writes that jobs will refuse.
///
/// This package is internal and can change in any release.
package dev.rumor.client.cli.signing;
