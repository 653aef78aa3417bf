/// `rumor apply`, which runs jobs: sources, verify, decrypt, render, install, check, reload and confirm.
///
/// `JobUpdater` chooses the keys, `ChangeSearch` finds the changes that work, and `Pipeline` runs one attempt.
/// With `restarts`, `PacedReloads` lets the daemon choose the moment of each reload.
///
/// This package is internal and can change in any release.
package dev.rumor.client.jobs;
