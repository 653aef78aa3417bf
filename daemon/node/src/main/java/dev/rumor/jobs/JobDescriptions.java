package dev.rumor.jobs;

import dev.rumor.client.consumers.JobMessages;
import dev.rumor.client.consumers.JobReport;
import dev.rumor.client.security.Rights;
import dev.rumor.client.wire.Sha256;
import dev.rumor.usage.ShortText;
import dev.rumor.wire.entries.JobEntry;
import dev.rumor.wire.entries.Lifespan;
import dev.rumor.wire.frame.MalformedException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/// Makes the entry of a job from its report, with a limited size and only the keys that its client may get.
public final class JobDescriptions {

    public static final int MAX_NAME_CHARACTERS = 120;
    private static final int MAX_PATH_CHARACTERS = 4_096;

    /// For the prefixes, and for the signers.
    private static final int MAX_LIST_CHARACTERS = 8_192;

    private JobDescriptions() {}

    public static long id(String... parts) {
        byte[] text = String.join("\0", parts).getBytes(StandardCharsets.UTF_8);
        return ByteBuffer.wrap(Sha256.newDigest().digest(text)).getLong();
    }

    static Set<Long> hashes(List<String> keys) {
        return keys.stream().map(JobDescriptions::id).collect(Collectors.toUnmodifiableSet());
    }

    /// A job that has lost a right, or cannot run, still counts for the keys that it had.
    ///
    /// The processes of a temporary job can have different paths, and its entry must not change with them.
    ///
    /// @param known the prefixes in the present entry of the job
    static JobEntry entry(String name, JobReport report, boolean isTemporary, Rights rights, List<String> known) {
        JobReport.Result result = report.result();
        boolean cannotRun = result.cursor().isEmpty() && !result.failure().isEmpty();
        SortedSet<String> prefixes = new TreeSet<>();
        report.prefixes().forEach(each -> prefixes.addAll(rights.readable(each)));
        known.stream()
                .filter(each -> cannotRun || report.prefixes().stream().anyMatch(each::startsWith))
                .forEach(prefixes::add);

        String file = isTemporary ? report.file().substring(report.file().lastIndexOf('/') + 1) : report.file();
        return new JobEntry(
                MalformedException.printable(name, MAX_NAME_CHARACTERS),
                rights.name(),
                report.isWatch(),
                ShortText.first(file, MAX_PATH_CHARACTERS),
                isTemporary ? "" : ShortText.first(report.directory(), MAX_PATH_CHARACTERS),
                limit(prefixes),
                hashes(report.flags().declared()),
                Optional.of(report.signers()).filter(JobDescriptions::fits),
                report.pacing(),
                Lifespan.of(isTemporary));
    }

    /// The last entry, with the prefixes and the flags of all.
    static JobEntry union(List<JobEntry> entries) {
        SortedSet<String> prefixes = new TreeSet<>();
        entries.forEach(each -> prefixes.addAll(each.prefixes()));
        Set<Long> declared =
                entries.stream().flatMap(each -> each.declared().stream()).collect(Collectors.toUnmodifiableSet());
        boolean usesAll = declared.size() > JobEntry.MAX_DECLARED
                || entries.stream().anyMatch(each -> each.declared().isEmpty());
        JobEntry last = entries.getLast();
        return new JobEntry(
                last.name(),
                last.client(),
                last.isWatch(),
                last.file(),
                last.directory(),
                limit(prefixes),
                usesAll ? Set.of() : declared,
                last.signers(),
                last.pacing(),
                last.lifespan());
    }

    private static List<String> limit(SortedSet<String> prefixes) {
        return fits(prefixes)
                ? List.copyOf(prefixes)
                : List.of(ShortText.first(
                        JobMessages.commonFolder(prefixes.first(), prefixes.last()), MAX_PATH_CHARACTERS));
    }

    private static boolean fits(Collection<String> texts) {
        return texts.size() < JobReport.MAX_ITEMS
                && texts.stream().mapToLong(String::length).sum() <= MAX_LIST_CHARACTERS;
    }
}
