package dev.rumor.client.jobs;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.NullMarked;

/// Accepts a changed job only when repeated reads agree, because a half-written file can be a valid job. Each job
/// settles on its own, so a template that changes all the time delays no other job.
@NullMarked
final class SettledJobs {
    private static final int READS = 2;

    /// `COMMAND > FILE` leaves the file empty while the command runs.
    static final int READS_OF_EMPTY_FILE = 15;

    /// All parts are empty if the job has no file.
    private record Version(Optional<Job> job, Optional<HandlerJob> handler, Optional<String> error) {
        static Version of(String name, JobList list) {
            return new Version(
                    Optional.ofNullable(list.jobs().get(name)),
                    Optional.ofNullable(list.handlers().get(name)),
                    Optional.ofNullable(list.errors().get(name)));
        }

        int neededReads() {
            boolean hasEmptyFile = job.stream()
                    .flatMap(each -> each.localFiles().values().stream())
                    .anyMatch(content -> !content.hasRemaining());
            return hasEmptyFile ? READS_OF_EMPTY_FILE : READS;
        }
    }

    private record Candidate(Version version, int reads) {}

    private JobList accepted;
    private Map<String, Candidate> candidates = Map.of();

    SettledJobs(JobList accepted) {
        this.accepted = accepted;
    }

    /// Returns the newest settled version of each job.
    JobList add(JobList read) {
        Set<String> names = new TreeSet<>(accepted.names());
        names.addAll(read.names());
        Map<String, Candidate> unsettled = new HashMap<>();
        JobList settled = new JobList(new TreeMap<>(), new TreeMap<>(), new TreeMap<>());
        for (String name : names) {
            Version version = Version.of(name, read);
            Candidate earlier = candidates.get(name);
            int reads = earlier != null && earlier.version.equals(version) ? earlier.reads + 1 : 1;
            if (reads < version.neededReads()) {
                unsettled.put(name, new Candidate(version, reads));
                version = Version.of(name, accepted);
            }
            version.job.ifPresent(job -> settled.jobs().put(name, job));
            version.handler.ifPresent(handler -> settled.handlers().put(name, handler));
            version.error.ifPresent(error -> settled.errors().put(name, error));
        }
        candidates = unsettled;
        accepted = settled;
        return settled;
    }
}
