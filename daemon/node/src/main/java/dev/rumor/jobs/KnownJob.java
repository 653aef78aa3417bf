package dev.rumor.jobs;

import dev.rumor.protocol.log.Origin;
import dev.rumor.wire.entries.JobEntry;

/// The entry of a job of any member.
///
/// @param writer the origin of the member when it wrote the entry
/// @param id unique on its host
public record KnownJob(Origin writer, long id, JobEntry entry) {

    public String host() {
        return writer.name();
    }
}
