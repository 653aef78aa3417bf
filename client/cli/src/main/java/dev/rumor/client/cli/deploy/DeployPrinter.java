package dev.rumor.client.cli.deploy;

import dev.rumor.client.DeployResult;
import dev.rumor.client.KeyChange;
import dev.rumor.client.RolloutReport;
import dev.rumor.client.cli.common.Output;
import dev.rumor.client.cli.formats.KeyDiff;
import dev.rumor.client.cli.formats.KeyWording;
import dev.rumor.client.json.RolloutJson;
import dev.rumor.client.text.HiddenValues;
import dev.rumor.client.text.JsonObject;
import dev.rumor.client.text.ManifestKey;
import dev.rumor.client.text.Quantity;
import dev.rumor.client.text.TerminalText;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// Prints the plan of a deployment: the differences, the chosen hosts, and the keys that no host will test.
@NullMarked
record DeployPrinter(Output out, boolean json, HiddenValues hidden, boolean isSigned) {

    void print(DeployResult result) {
        if (json) {
            JsonObject object = RolloutJson.result(result, hidden);
            // Scripts find the result in the last line, also if no rollout follows.
            out.println(result.rollout().isEmpty() ? object.put("succeeded", true) : object);
        } else if (result.rollout().isEmpty()) {
            line("no changes: " + KeyWording.count(unchanged(result)) + " unchanged");
        } else {
            printChanges(result);
            printHosts(result.rollout().get());
            printKeysWithoutUsers(result.rollout().get());
        }
    }

    private void printChanges(DeployResult result) {
        KeyDiff diff = new KeyDiff(out, false, hidden);
        result.changes()
                .forEach(change ->
                        diff.print(change, result.previous(change.key()).orElse(null)));
        long deleted = result.changes().stream()
                .filter(change -> change.value() == null)
                .count();
        line((result.isDryRun() ? "would deploy " : "deploying ")
                + KeyWording.count(result.changes().size() - manifests(result))
                + (deleted == 0 ? "" : " (" + Quantity.number(deleted) + " to delete)")
                + (manifests(result) == 0 ? "" : " and the manifest")
                + (unchanged(result) == 0 ? "" : ", " + Quantity.number(unchanged(result)) + " unchanged"));
    }

    private static long manifests(DeployResult result) {
        return result.changes().stream()
                .map(KeyChange::key)
                .filter(ManifestKey::matches)
                .count();
    }

    private int unchanged(DeployResult result) {
        return result.unchanged() - (isSigned && manifests(result) == 0 ? 1 : 0);
    }

    private void printHosts(RolloutReport report) {
        List<Integer> approvals =
                report.deployment().map(RolloutReport.Deployment::approvals).orElse(List.of());
        for (int stage = 0; stage < report.stages().size() && !report.hosts().isEmpty(); stage++) {
            line("  stage " + RolloutText.stage(report, stage) + ": "
                    + RolloutText.names(RolloutText.hostsOf(report, stage))
                    + (approvals.contains(stage + 1) ? "; then an approval" : ""));
        }
        RolloutText.unawaitedHosts(report).forEach(text -> line("  " + text));
    }

    /// Lists each key, because a misspelled name of a file appears only here.
    private void printKeysWithoutUsers(RolloutReport report) {
        for (RolloutReport.Coverage each : List.of(RolloutReport.Coverage.UNUSED, RolloutReport.Coverage.UNKNOWN)) {
            RolloutText.keysWithoutUsers(report, each)
                    .forEach(key -> line("  " + RolloutText.coverage(each) + ": " + key));
        }
    }

    private void line(String text) {
        out.println(TerminalText.escape(text));
    }
}
