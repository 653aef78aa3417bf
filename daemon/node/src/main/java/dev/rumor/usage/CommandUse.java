package dev.rumor.usage;

import dev.rumor.client.KeyScope;
import dev.rumor.client.KeyUsage;
import dev.rumor.client.security.Rights;
import java.util.List;
import java.util.Optional;

/// The command of a watcher at one moment.
///
/// @param isOpen false if the watcher has ended after a failure
/// @param command includes the output
/// @param scope empty unless the watcher is a job
public record CommandUse(
        String client,
        List<String> prefixes,
        Rights rights,
        boolean isOpen,
        boolean sharesOutput,
        KeyUsage.Command command,
        Optional<KeyScope> scope) {

    /// The name of a job among the gates of its member.
    public static String gateOfJob(String job) {
        return "the job '" + job + "'";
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

    List<String> affected(List<String> keys) {
        List<String> watched = watched(keys);
        return scope.map(each -> each.affected(watched)).orElse(watched);
    }

    boolean isRunningJob() {
        return isOpen && scope.isPresent();
    }

    /// Whether the scope of this job counts instead of a read. An earlier run can have had another user or token.
    boolean replaces(Interest read) {
        return isRunningJob()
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
