/// The commands that change keys safely: `deploy`, `rollout`, `usage` and `schema`.
///
/// This package is internal and can change in any release.
package dev.rumor.client.cli.deploy;
