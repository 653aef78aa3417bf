/// Decrypts values with the programs `sops` and `age`.
///
/// This package is internal and can change in any release.
package dev.rumor.client.jobs.secrets;
