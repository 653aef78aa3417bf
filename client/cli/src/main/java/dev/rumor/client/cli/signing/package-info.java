/// Signed sets of keys: their manifests, the option `--sign`, and the verification in jobs.
///
/// This package is internal and can change in any release.
package dev.rumor.client.cli.signing;
