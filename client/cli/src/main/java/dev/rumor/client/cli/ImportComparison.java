package dev.rumor.client.cli;

import dev.rumor.client.Health;
import dev.rumor.client.RumorClient;
import dev.rumor.client.RumorException;
import dev.rumor.client.cli.common.Stdio;
import org.jspecify.annotations.NullMarked;

/// Passes the current values below a prefix to an [ImportPlan].
///
/// @param isRequired false for a plain import, which does not depend on the comparison: a node that is not ready
///     accepts writes, and a client can have the right to set keys without the right to get them
@NullMarked
record ImportComparison(String prefix, boolean isRequired, boolean prune, boolean force) {

    void compare(ImportPlan plan, RumorClient client, Stdio stdio) {
        Health health = client.status().health();
        boolean isSynchronised = health.synchronised();
        if (!isSynchronised && !isRequired) {
            stdio.printError("the node is not ready, so unchanged keys are written too");
            return;
        }
        boolean isOutdated = isSynchronised && health.outOfContact().isPresent();
        if (isOutdated && prune && !force) {
            throw RumorException.failed("--prune needs current keys, but the node is out of contact with its "
                    + "cluster: use another node, or add --force");
        }
        if (isOutdated) {
            stdio.printError("the node is out of contact, so unchanged keys are written too");
        }
        try {
            client.forEachStableKey(prefix, current -> plan.compare(current, prune, isOutdated));
        } catch (RumorException e) {
            if (isRequired) {
                throw e;
            }
            stdio.printError("cannot compare the keys, so unchanged keys are written too: " + e.getMessage());
        }
    }
}
