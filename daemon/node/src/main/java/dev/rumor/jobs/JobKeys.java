package dev.rumor.jobs;

import dev.rumor.api.JobWatch;
import dev.rumor.client.JobStatus;
import dev.rumor.client.KeyValue;
import dev.rumor.client.RecordId;
import dev.rumor.client.consumers.JobReport;
import dev.rumor.client.internal.ConsumerResults;
import dev.rumor.host.ApiMapper;
import dev.rumor.keys.watch.ShownKeys;
import dev.rumor.protocol.log.Origin;
import dev.rumor.state.entry.KeyEntry;
import dev.rumor.state.entry.StateRecordId;
import dev.rumor.state.entry.SystemKeys;
import dev.rumor.state.map.Snapshot;
import dev.rumor.state.map.StagedValues;
import dev.rumor.usage.ShortText;
import dev.rumor.wire.frame.MalformedException;
import dev.rumor.wire.questions.JobCodec;
import dev.rumor.wire.records.CursorCodec;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Compares the cursors of jobs with the keys of this node at one moment. Any thread can use it.
record JobKeys(ShownKeys shown, String cluster) {

    private static final int MAX_MESSAGE_CHARACTERS = 300;

    private Snapshot map() {
        return shown.stable();
    }

    /// An invalid cursor proves nothing.
    private Predicate<StateRecordId> receivedAt(String cursor) {
        return position(cursor).map(map()::receivedAt).orElse(_ -> false);
    }

    private boolean hasStagedValues(String cursor) {
        return position(cursor)
                .filter(each -> !StagedValues.marksIn(each).isEmpty())
                .isPresent();
    }

    private Optional<Map<Origin, Long>> position(String cursor) {
        try {
            return cursor.isEmpty() ? Optional.empty() : Optional.of(new CursorCodec(cluster).decode(cursor));
        } catch (MalformedException invalid) {
            return Optional.empty();
        }
    }

    boolean has(Map<Origin, Long> records) {
        return map().contains(records);
    }

    boolean contains(String cursor, Map<Origin, Long> records) {
        Predicate<StateRecordId> isReceived = receivedAt(cursor);
        return !cursor.isEmpty()
                && records.entrySet().stream()
                        .allMatch(each -> isReceived.test(new StateRecordId(each.getKey(), each.getValue())));
    }

    /// Includes deletions. This takes time for each key, so do not call it on the event loop.
    private Stream<KeyEntry> entries(List<String> prefixes) {
        return new JobWatch("", prefixes, false)
                .prefixes().stream().flatMap(map().entries()::stream).filter(each -> !SystemKeys.contains(each.key()));
    }

    /// The last record of each origin that has changed one of these keys. All members have the records of an origin
    /// that the map has forgotten, and no cursor names it. The limit keeps the origins with the newest changes.
    Map<Origin, Long> lastWrites(List<String> prefixes) {
        Map<Origin, KeyEntry> last = entries(prefixes)
                .collect(Collectors.toMap(
                        KeyEntry::writer,
                        each -> each,
                        BinaryOperator.maxBy(
                                Comparator.comparingLong(each -> each.id().number()))));
        return last.values().stream()
                .filter(each -> has(Map.of(each.writer(), each.id().number())))
                .sorted(Comparator.comparingLong(KeyEntry::timestamp).reversed())
                .limit(JobCodec.MAX_ORIGINS)
                .collect(Collectors.toMap(KeyEntry::writer, each -> each.id().number()));
    }

    /// A job knows its newest value. Only the map knows the message, and the deletions before the start of the job.
    Optional<JobStatus.Change> installed(JobReport.Result result, List<String> prefixes) {
        Optional<JobStatus.Change> value = result.installed().map(this::describe);
        if (!result.failure().isEmpty()
                || value.filter(JobStatus.Change::isStaged).isPresent()) {
            return value;
        }
        Optional<JobStatus.Change> deletion = newest(entries(prefixes).filter(KeyEntry::isTombstone), result.cursor());
        return Stream.concat(value.stream(), deletion.stream()).max(Comparator.comparing(JobStatus.Change::time));
    }

    /// A watch accepts all values at its cursor or none, so it need not name the newest one.
    Optional<JobStatus.Change> acceptedByWatch(JobReport.Result result, List<String> prefixes) {
        if (!result.failure().isEmpty()) {
            return Optional.empty();
        }
        return prefixes.stream()
                .flatMap(shown.staged()::withPrefix)
                .filter(_ -> hasStagedValues(result.cursor()))
                .max(Comparator.comparing(KeyValue::time))
                .map(each -> describe(new JobReport.Write(each.key(), each.id(), each.time(), true)))
                .or(() -> newest(entries(prefixes), result.cursor()));
    }

    private Optional<JobStatus.Change> newest(Stream<KeyEntry> entries, String cursor) {
        Predicate<StateRecordId> isReceived = receivedAt(cursor);
        return entries.filter(each -> isReceived.test(each.id()))
                .max(Comparator.comparingLong(KeyEntry::timestamp))
                .map(each -> ConsumerResults.change(
                        id(each), Instant.ofEpochMilli(each.wallMillis()), message(each), false));
    }

    private JobStatus.Change describe(JobReport.Write write) {
        String message = Stream.concat(
                        Stream.ofNullable(shown.staged().entry(write.key())),
                        Stream.ofNullable(map().entries().get(write.key())))
                .filter(each -> id(each).equals(write.id()))
                .findAny()
                .map(JobKeys::message)
                .orElse("");
        return ConsumerResults.change(write.id(), write.time(), message, write.isStaged());
    }

    private static RecordId id(KeyEntry entry) {
        return ApiMapper.id(entry.writer(), entry.id().number());
    }

    private static String message(KeyEntry entry) {
        return ShortText.first(entry.attributes().message(), MAX_MESSAGE_CHARACTERS);
    }
}
