package dev.rumor.wire.entries;

import dev.rumor.client.JobMessages;
import dev.rumor.client.JobReport;
import dev.rumor.client.Pacing;
import dev.rumor.client.security.Rights;
import dev.rumor.client.text.ManifestKey;
import dev.rumor.proto.entries.v1.JobValue;
import dev.rumor.wire.frame.FieldLimits;
import dev.rumor.wire.frame.MalformedException;
import dev.rumor.wire.frame.ProtobufCodec;
import dev.rumor.wire.mapping.JobMapper;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// The replicated description of a job; see `JobValue` in consumers.proto.
///
/// @param prefixes its sources and the keys of their manifests, as far as its client may get them
/// @param signers empty if they are unknown
@NullMarked
public record JobEntry(
        String name,
        String client,
        String file,
        String directory,
        List<String> prefixes,
        Optional<List<String>> signers,
        Optional<Pacing> pacing,
        Lifespan lifespan)
        implements ProgramEntry<JobEntry> {

    private static final FieldLimits LIMITS = Lifespan.addLimits(new FieldLimits(JobValue.getDescriptor()))
            .with(JobValue.getDescriptor(), JobValue.PREFIXES_FIELD_NUMBER, JobReport.MAX_ITEMS)
            .with(JobValue.getDescriptor(), JobValue.SIGNERS_FIELD_NUMBER, JobReport.MAX_ITEMS);

    /// Whether `rumor apply` has a release before 0.6, and so reports no results.
    public boolean isOld() {
        return file.isEmpty();
    }

    /// See [JobReport#NO_FILE].
    public boolean isWatch() {
        return file.equals(JobReport.NO_FILE);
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
        return new JobEntry(name, client, file, directory, prefixes, signers, pacing, other);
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
                .setFile(file)
                .setDirectory(directory)
                .addAllPrefixes(prefixes)
                .addAllSigners(signers.orElse(List.of()))
                .setSignersKnown(signers.isPresent())
                .build();
    }

    /// Empty if the bytes are invalid.
    public static Optional<JobEntry> decode(byte[] bytes) {
        try {
            return Optional.of(of(
                    ProtobufCodec.parse(ByteBuffer.wrap(bytes), JobValue.parser(), LIMITS, JobValue.getDescriptor())));
        } catch (MalformedException invalid) {
            return Optional.empty();
        }
    }

    /// Stands for an invalid entry, which can concern any key.
    public static JobEntry unknown(String name) {
        return of(JobValue.newBuilder().setName(name).addPrefixes("").build());
    }

    static JobEntry of(JobValue value) {
        return new JobEntry(
                value.getName(),
                value.getClient(),
                value.getFile(),
                value.getDirectory(),
                List.copyOf(value.getPrefixesList()),
                value.getSignersKnown() ? Optional.of(List.copyOf(value.getSignersList())) : Optional.empty(),
                JobMapper.validPacing(value.getPacing()),
                Lifespan.of(value.getLifespan()));
    }
}
