package dev.rumor.client;

import java.util.List;
import org.jspecify.annotations.NullMarked;

/// The start of a deployment or its dry run, with the warnings of the node. A daemon of release 0.4 reports none.
///
/// @param warnings sentences for the operator about readers that the deployment does not wait for
@NullMarked
public record DeployReport(DeployResult result, List<String> warnings) {

    public DeployReport {
        warnings = List.copyOf(warnings);
    }
}
