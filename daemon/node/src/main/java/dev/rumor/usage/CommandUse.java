package dev.rumor.usage;

import dev.rumor.api.JobWatch;
import dev.rumor.client.KeyScope;
import dev.rumor.client.KeyUsage;
import dev.rumor.client.internal.KeyResults;
import dev.rumor.client.security.Rights;
import java.util.List;
import java.util.Optional;

/// The command of a watcher at one moment.
///
/// @param isOpen false if the watcher has ended after a failure
/// @param command includes the output
/// @param failedKeys the staged keys of an earlier failure in `command`; empty if that concerns all keys
/// @param scope empty unless the watcher is a job
public record CommandUse(
        String client,
        List<String> prefixes,
        Rights rights,
        boolean isOpen,
        boolean sharesOutput,
        KeyUsage.Command command,
        List<String> failedKeys,
        Optional<KeyScope> scope) {

    /// A member knows neither the client nor the rights of such a job.
    static CommandUse ofStoppedJob(JobWatch job) {
        var command = KeyResults.command(job.name(), KeyUsage.CommandState.FAILED, "the job has stopped", "", false);
        return new CommandUse(
                "",
                job.prefixes(),
                Rights.ALL,
                false,
                false,
                command,
                List.of(),
                Optional.of(KeyScope.all(job.prefixes())));
    }

    /// The keys that a watcher receives.
    public static List<String> watched(List<String> keys, List<String> prefixes, Rights rights) {
        return keys.stream()
                .filter(key -> prefixes.stream().anyMatch(key::startsWith) && rights.allows(Rights.Action.GET, key))
                .toList();
    }

    List<String> watched(List<String> keys) {
        return watched(keys, prefixes, rights);
    }

    /// The keys that are part of the current files, or can become so with a template among them.
    List<String> affected(List<String> keys) {
        List<String> watched = watched(keys);
        return scope.map(each -> each.affected(watched)).orElse(watched);
    }

    boolean isRunningJob() {
        return isOpen && scope.isPresent();
    }

    /// Whether this job counts instead of a read. An earlier run can have had another user or token.
    boolean replaces(Interest read) {
        return scope.isPresent()
                && read.belongsToJob(command.program())
                && (read.client().equals(reader()) || rights.allows(Rights.Action.GET, read.key()));
    }

    private String reader() {
        return scope.isPresent() ? Interest.clientOfJob(client, command.program()) : client;
    }

    List<Interest> interests() {
        return prefixes.stream()
                .flatMap(prefix -> Interest.ofPrefix(reader(), prefix, rights).stream())
                .toList();
    }
}
