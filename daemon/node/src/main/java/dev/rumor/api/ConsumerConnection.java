package dev.rumor.api;

import dev.rumor.client.consumers.ClientProcess;
import dev.rumor.client.security.TrustedOrigins;
import org.jspecify.annotations.NullMarked;

/// Describes a connection of a consumer.
///
/// @param number random, or 0; see [Consumers#acknowledge]
/// @param resumes whether the process has read this consumer before
@NullMarked
public record ConsumerConnection(ClientProcess process, long number, boolean resumes, TrustedOrigins origins) {

    public ConsumerConnection(ClientProcess process, long number, boolean resumes) {
        this(process, number, resumes, TrustedOrigins.ANY);
    }
}
