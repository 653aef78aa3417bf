package dev.rumor.wire.entries;

import dev.rumor.proto.entries.v1.JobsFile;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// A job in the file of the jobs; see `JobsFile` in consumers.proto.
@NullMarked
public record SavedJob(long id, JobEntry entry, List<SavedProcess> processes) {

    public static byte[] encode(List<SavedJob> jobs) {
        JobsFile.Builder file = JobsFile.newBuilder();
        jobs.forEach(each -> file.addJobsBuilder()
                .setId(each.id)
                .setEntry(each.entry.toProtobuf())
                .addAllProcesses(
                        each.processes.stream().map(SavedProcess::toProtobuf).toList()));
        return ChecksumFrame.wrap(file.build());
    }

    /// @throws IOException if the file is damaged
    public static List<SavedJob> decode(byte[] bytes) throws IOException {
        return JobsFile.parseFrom(ChecksumFrame.unwrap(bytes)).getJobsList().stream()
                .map(each -> new SavedJob(
                        each.getId(),
                        JobEntry.of(each.getEntry()),
                        each.getProcessesList().stream().map(SavedProcess::of).toList()))
                .toList();
    }
}
