package dev.rumor.wire.entries;

import dev.rumor.client.ConsumerOptions;
import dev.rumor.client.ConsumerStatus;
import dev.rumor.client.consumers.ConsumerMessages;
import dev.rumor.client.internal.Wrapping;
import dev.rumor.proto.entries.v1.ConsumerFile;
import dev.rumor.proto.entries.v1.EndedFile;
import dev.rumor.protocol.log.Origin;
import dev.rumor.wire.frame.FieldChecks;
import dev.rumor.wire.frame.MalformedException;
import dev.rumor.wire.records.OriginCodec;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/// The file of a consumer; see `ConsumerFile` in consumers.proto.
@NullMarked
public record SavedConsumer(
        String name,
        ConsumerEntry entry,
        SavedProgress progress,
        Optional<ConsumerStatus.LastFailure> lastFailure,
        long stoppedMillis,
        long ignoresBeforeMillis,
        SavedProcess process,
        List<SavedAttempt> attempts) {

    public SavedConsumer with(SavedProgress other) {
        return new SavedConsumer(
                name, entry, other, lastFailure, stoppedMillis, ignoresBeforeMillis, process, attempts);
    }

    public byte[] encode() {
        return ChecksumFrame.wrap(toProtobuf());
    }

    public static byte[] encodeAll(List<SavedConsumer> all) {
        return ChecksumFrame.wrap(EndedFile.newBuilder()
                .addAllConsumers(all.stream().map(SavedConsumer::toProtobuf).toList())
                .build());
    }

    private ConsumerFile toProtobuf() {
        ConsumerFile.Builder file = ConsumerFile.newBuilder()
                .setName(name)
                .setEntry(entry.toProtobuf())
                .putAllPosition(encode(progress.position()))
                .putAllBegan(encode(progress.began()))
                .putAllForgotten(encode(progress.forgotten()))
                .putAllMissing(encode(progress.missing()))
                .setStoppedMs(stoppedMillis)
                .setIgnoresBeforeMs(ignoresBeforeMillis)
                .setProcess(process.toProtobuf());
        progress.unhandled()
                .forEach(each -> file.addUnhandledBuilder()
                        .setOrigin(each.origin().toString())
                        .setFirst(each.first())
                        .setLast(each.last())
                        .setState(each.state().label())
                        .setReason(each.reason()));
        attempts.forEach(each -> file.addAttempts(each.toProtobuf()));
        lastFailure.map(Wrapping::message).ifPresent(file::setLastFailure);
        return file.build();
    }

    private static Map<String, Long> encode(Map<Origin, Long> numbers) {
        Map<String, Long> encoded = new TreeMap<>();
        numbers.forEach((origin, number) -> encoded.put(origin.toString(), number));
        return encoded;
    }

    /// @throws IOException if the file is damaged
    public static SavedConsumer decode(byte[] bytes) throws IOException {
        return of(ConsumerFile.parseFrom(ChecksumFrame.unwrap(bytes)));
    }

    /// @throws IOException if the file is damaged
    public static List<SavedConsumer> decodeAll(byte[] bytes) throws IOException {
        List<SavedConsumer> all = new ArrayList<>();
        for (ConsumerFile each :
                EndedFile.parseFrom(ChecksumFrame.unwrap(bytes)).getConsumersList()) {
            all.add(of(each));
        }
        return all;
    }

    private static SavedConsumer of(ConsumerFile file) throws IOException {
        try {
            List<SavedAttempt> attempts = FieldChecks.decodeAll(file.getAttemptsList(), SavedAttempt::of);
            return new SavedConsumer(
                    ConsumerOptions.checkName(file.getName()),
                    ConsumerEntry.of(file.getEntry()),
                    progress(file),
                    file.hasLastFailure()
                            ? Optional.of(Wrapping.wrap(ConsumerStatus.LastFailure.class, file.getLastFailure()))
                            : Optional.empty(),
                    file.getStoppedMs(),
                    file.getIgnoresBeforeMs(),
                    SavedProcess.of(file.getProcess()),
                    attempts);
        } catch (MalformedException | IllegalArgumentException invalid) {
            throw new IOException(invalid.getMessage(), invalid);
        }
    }

    private static SavedProgress progress(ConsumerFile file) throws MalformedException {
        List<SavedProgress.Unhandled> unhandled = new ArrayList<>();
        for (ConsumerFile.Unhandled each : file.getUnhandledList()) {
            unhandled.add(new SavedProgress.Unhandled(
                    OriginCodec.decode(each.getOrigin()),
                    each.getFirst(),
                    each.getLast(),
                    ConsumerMessages.resultState(each.getState()),
                    each.getReason()));
        }
        return new SavedProgress(
                decode(file.getPositionMap()),
                decode(file.getBeganMap()),
                decode(file.getForgottenMap()),
                decode(file.getMissingMap()),
                unhandled);
    }

    private static Map<Origin, Long> decode(Map<String, Long> encoded) throws MalformedException {
        Map<Origin, Long> numbers = new HashMap<>();
        for (Map.Entry<String, Long> each : encoded.entrySet()) {
            numbers.put(OriginCodec.decode(each.getKey()), each.getValue());
        }
        return numbers;
    }
}
