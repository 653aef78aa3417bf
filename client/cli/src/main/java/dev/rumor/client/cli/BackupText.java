package dev.rumor.client.cli;

import dev.rumor.client.BackupSummary;
import dev.rumor.client.cli.common.Stdio;
import dev.rumor.client.cli.formats.KeyWording;
import dev.rumor.client.shared.BackupContent;
import dev.rumor.client.text.JsonObject;
import dev.rumor.client.text.Quantity;
import dev.rumor.client.text.Timestamps;
import java.nio.file.Path;
import java.time.Duration;
import org.jspecify.annotations.NullMarked;

/// The arguments and the output that `backup` and `restore` have in common.
@NullMarked
final class BackupText {

    private BackupText() {}

    /// An unset variable of a script must not select the current directory.
    static Path parsePath(String text) {
        if (text.isEmpty() || text.equals("-")) {
            throw new IllegalArgumentException("must be a path, not '" + text + "'");
        }
        return Path.of(text);
    }

    static Path parseFile(String text) {
        return text.equals("-") ? BackupContent.STREAM : parsePath(text);
    }

    static String count(long number, String singular, String plural) {
        return Quantity.number(number) + " " + (number == 1 ? singular : plural);
    }

    static String content(BackupSummary backup) {
        return KeyWording.count(backup.keys()) + ", "
                + count(backup.historyEntries(), "history entry", "history entries") + " and "
                + count(backup.rollouts(), "rollout", "rollouts");
    }

    static String source(BackupSummary backup) {
        return backup.node() + " at " + Timestamps.format(backup.time());
    }

    static JsonObject json(BackupSummary backup) {
        JsonObject json = new JsonObject()
                .put("node", backup.node())
                .put("time", Timestamps.format(backup.time()))
                .put("keys", backup.keys())
                .put("history_entries", backup.historyEntries())
                .put("rollouts", backup.rollouts())
                .put("bytes", backup.bytes())
                .put("sha256", backup.sha256());
        backup.outOfContact().ifPresent(time -> json.put("out_of_contact_ms", time.toMillis()));
        return json;
    }

    /// Prints a line that `sha256sum --check` accepts.
    static void printChecksum(BackupSummary backup, Path file, Stdio stdio) {
        stdio.out().println(backup.sha256() + "  " + file);
        stdio.out().flush();
    }

    static void warnIfOutOfContact(BackupSummary backup, Stdio stdio) {
        backup.outOfContact()
                .map(time -> Quantity.format(Duration.ofSeconds(Math.max(1, time.toSeconds()))))
                .ifPresent(time -> stdio.printError("warning: " + backup.node() + " had been out of contact for " + time
                        + ", so the backup can lack the newest writes of other members"));
    }
}
