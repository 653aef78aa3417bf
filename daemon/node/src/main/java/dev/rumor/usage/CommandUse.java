package dev.rumor.usage;

import dev.rumor.client.KeyUsage;
import dev.rumor.client.security.Rights;
import java.util.List;

/// The command of a watcher at one moment.
///
/// @param isOpen false if the watcher has ended after a failure
/// @param command includes the output
public record CommandUse(
        String client, String prefix, Rights rights, boolean isOpen, boolean sharesOutput, KeyUsage.Command command) {

    List<Interest> interests() {
        return Interest.ofPrefix(client, prefix, rights);
    }
}
