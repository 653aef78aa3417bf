/// `rumor watch`, which prints changes or applies them on a host: it writes files and runs a command. Jobs use the
/// same files, commands and gates. The handlers of `rumor tail --exec` use the same processes.
///
/// `docs/reference/watch.md` has the rules that users see. These complete them:
///
/// * If the stable value had failed on this host before a rollout and fails again, the files from before the rollout
///   return. A watcher that was stopped cannot see whether a rollout has completed before a later write, so it does the
///   same if that write fails.
/// * If another key changes together with a return or a revert, and the command fails, that key gets its previous file,
///   and the command runs again. A watcher that was stopped needs the history to recognise a deletion as a revert.
/// * A result for `--halt-on-failure` that cannot be written is repeated every five seconds.
///
/// After a rejected list of instances, the search begins with the lines in the file and those with an IPv4 address and
/// a port. If these fail, it leaves out the names that no longer resolve. It assumes an outage of the resolver if these
/// are several names and most of the lines, and no name of the new list resolves. Then it adds the other lines in ever
/// smaller groups. A line that is rejected although it resolves gets one retry. If the last run has failed and an
/// address may be the cause, the watcher retries after each pause, also without `--retry`.
///
/// This package is internal and can change in any release.
package dev.rumor.client.cli.watch;
