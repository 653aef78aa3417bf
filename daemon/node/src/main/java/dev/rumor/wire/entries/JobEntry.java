package dev.rumor.wire.entries;

import dev.rumor.client.consumers.JobMessages;
import dev.rumor.client.consumers.JobReport;
import dev.rumor.client.consumers.Pacing;
import dev.rumor.client.security.Rights;
import dev.rumor.client.text.ManifestKey;
import dev.rumor.proto.entries.v1.JobValue;
import dev.rumor.wire.frame.FieldLimits;
import dev.rumor.wire.frame.ProtobufCodec;
import dev.rumor.wire.mapping.JobMapper;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.NullMarked;

/// The replicated description of a job; see `JobValue` in consumers.proto.
///
/// @param file empty for a watch
/// @param prefixes its sources and the keys of their manifests, as far as its client may get them
/// @param declared the hashes of the keys of a watch of flags; empty if the job uses all keys of its prefixes
/// @param signers empty if they are unknown
@NullMarked
public record JobEntry(
        String name,
        String client,
        boolean isWatch,
        String file,
        String directory,
        List<String> prefixes,
        Set<Long> declared,
        Optional<List<String>> signers,
        Optional<Pacing> pacing,
        Lifespan lifespan)
        implements ProgramEntry<JobEntry> {

    /// The stored form has this in place of the file of a watch.
    public static final String STORED_FILE_OF_WATCH = "-";

    /// The processes of one watch can declare different flags.
    public static final int MAX_DECLARED = 1_024;

    private static final FieldLimits LIMITS = Lifespan.addLimits(new FieldLimits(JobValue.getDescriptor()))
            .with(JobValue.getDescriptor(), JobValue.DECLARED_FIELD_NUMBER, MAX_DECLARED)
            .with(JobValue.getDescriptor(), JobValue.PREFIXES_FIELD_NUMBER, JobReport.MAX_ITEMS)
            .with(JobValue.getDescriptor(), JobValue.SIGNERS_FIELD_NUMBER, JobReport.MAX_ITEMS);

    /// Release 0.7 has published such entries for the jobs of release 0.5, which reported no results.
    public boolean lacksFile() {
        return !isWatch && file.isEmpty();
    }

    public boolean uses(String key) {
        return prefixes.stream().anyMatch(key::startsWith);
    }

    public boolean usesKeysIn(String prefix) {
        return uses(prefix) || prefixes.stream().anyMatch(each -> each.startsWith(prefix));
    }

    /// A job needs no right for a manifest that does not exist, so those do not count.
    public boolean isReadableWith(Rights rights) {
        return prefixes.stream().allMatch(each -> ManifestKey.matches(each) || rights.allows(Rights.Action.GET, each));
    }

    @Override
    public JobEntry with(Lifespan other) {
        return new JobEntry(name, client, isWatch, file, directory, prefixes, declared, signers, pacing, other);
    }

    public byte[] encode() {
        return toProtobuf().toByteArray();
    }

    JobValue toProtobuf() {
        JobValue.Builder value = JobValue.newBuilder();
        lifespan.toProtobuf().ifPresent(value::setLifespan);
        pacing.map(JobMessages::toProtobuf).ifPresent(value::setPacing);
        return value.setName(name)
                .setClient(client)
                .setFile(isWatch ? STORED_FILE_OF_WATCH : file)
                .setDirectory(directory)
                .addAllPrefixes(prefixes)
                .addAllDeclared(new TreeSet<>(declared))
                .addAllSigners(signers.orElse(List.of()))
                .setSignersKnown(signers.isPresent())
                .build();
    }

    /// Empty if the bytes are invalid.
    public static Optional<JobEntry> decode(byte[] bytes) {
        return ProtobufCodec.tryParse(bytes, LIMITS, JobValue.getDefaultInstance(), JobEntry::of);
    }

    /// Stands for an invalid entry, which can concern any key.
    public static JobEntry unknown(String name) {
        return of(JobValue.newBuilder().setName(name).addPrefixes("").build());
    }

    static JobEntry of(JobValue value) {
        boolean isWatch = value.getFile().equals(STORED_FILE_OF_WATCH);
        return new JobEntry(
                value.getName(),
                value.getClient(),
                isWatch,
                isWatch ? "" : value.getFile(),
                value.getDirectory(),
                List.copyOf(value.getPrefixesList()),
                Set.copyOf(value.getDeclaredList()),
                value.getSignersKnown() ? Optional.of(List.copyOf(value.getSignersList())) : Optional.empty(),
                JobMapper.validPacing(value.getPacing()),
                Lifespan.of(value.getLifespan()));
    }
}
