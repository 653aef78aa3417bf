package dev.rumor.wire.entries;

import dev.rumor.client.ConsumerStatus;
import dev.rumor.client.internal.Wrapping;
import dev.rumor.proto.entries.v1.NotesFile;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// What a node remembers of a name, also after the end of its consumer; see `NotesFile` in consumers.proto.
@NullMarked
public record ConsumerNote(
        String name,
        String client,
        long failures,
        Optional<ConsumerStatus.LastFailure> lastFailure,
        List<String> forgotten) {

    public ConsumerNote withoutFailures() {
        return new ConsumerNote(name, client, 0, Optional.empty(), forgotten);
    }

    public ConsumerNote withForgotten(List<String> places) {
        return new ConsumerNote(name, client, failures, lastFailure, places);
    }

    public static byte[] encode(List<ConsumerNote> notes) {
        NotesFile.Builder file = NotesFile.newBuilder();
        for (ConsumerNote each : notes) {
            NotesFile.Note.Builder note = file.addNotesBuilder()
                    .setName(each.name)
                    .setClient(each.client)
                    .setFailures(each.failures)
                    .addAllForgotten(each.forgotten);
            each.lastFailure.map(Wrapping::message).ifPresent(note::setLastFailure);
        }
        return ChecksumFrame.wrap(file.build());
    }

    /// @throws IOException if the file is damaged
    public static List<ConsumerNote> decode(byte[] bytes) throws IOException {
        return NotesFile.parseFrom(ChecksumFrame.unwrap(bytes)).getNotesList().stream()
                .map(each -> new ConsumerNote(
                        each.getName(),
                        each.getClient(),
                        each.getFailures(),
                        each.hasLastFailure()
                                ? Optional.of(Wrapping.wrap(ConsumerStatus.LastFailure.class, each.getLastFailure()))
                                : Optional.empty(),
                        List.copyOf(each.getForgottenList())))
                .toList();
    }
}
