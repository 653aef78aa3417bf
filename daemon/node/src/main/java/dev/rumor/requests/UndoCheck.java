package dev.rumor.requests;

import dev.rumor.api.NodeException;
import dev.rumor.client.ErrorCode;
import dev.rumor.client.RumorException;
import dev.rumor.client.security.Rights;
import dev.rumor.client.shared.Manifest;
import dev.rumor.client.shared.ReaderText;
import dev.rumor.client.shared.SignedSets;
import dev.rumor.client.text.ManifestKey;
import dev.rumor.keys.replica.MemberEntries.Known;
import dev.rumor.state.entry.Draft;
import dev.rumor.state.entry.KeyEntry;
import dev.rumor.state.map.StateMap;
import dev.rumor.wire.entries.JobEntry;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// Finds the jobs whose signers would not accept the values that an undo restores. It hashes whole sets, so it must
/// not run on the event loop.
@NullMarked
final class UndoCheck {

    private record Source(String prefix, List<String> signers) {}

    /// @param reason with the restored values
    /// @param isNew whether the job accepts this source now
    private record Refusal(String prefix, String reason, boolean isNew) {}

    private record RefusingJob(Known<JobEntry> job, Refusal refusal) {}

    private final StateMap map;
    private final List<Draft> undo;
    private final Rights rights;
    private final List<RefusingJob> refusing = new ArrayList<>();

    /// Most hosts have the same sources.
    private final Map<Source, Optional<Refusal>> results = new HashMap<>();

    /// @param rights of the client that gets the errors
    UndoCheck(StateMap map, List<Draft> undo, List<Known<JobEntry>> jobs, Rights rights) {
        this.map = map;
        this.undo = undo;
        this.rights = rights;
        jobs.forEach(this::check);
    }

    /// Whether the job has signers, and the undo changes one of its keys.
    static boolean concerns(Known<JobEntry> job, List<Draft> undo) {
        return !job.entry().signers().orElse(List.of()).isEmpty()
                && undo.stream().map(Draft::key).anyMatch(job.entry()::uses);
    }

    private void check(Known<JobEntry> job) {
        List<String> signers = job.entry().signers().orElseThrow();
        job.entry().prefixes().stream()
                .filter(prefix -> !ManifestKey.matches(prefix))
                .flatMap(prefix -> results.computeIfAbsent(new Source(prefix, signers), this::refusal).stream())
                .forEach(refusal -> refusing.add(new RefusingJob(job, refusal)));
    }

    private Optional<Refusal> refusal(Source source) {
        SortedMap<String, byte[]> now = new TreeMap<>();
        Stream<KeyEntry> manifests =
                SignedSets.manifestKeys(source.prefix()).stream().map(map::get).filter(Objects::nonNull);
        Stream.concat(manifests, map.stream(source.prefix())).forEach(each -> now.put(each.key(), each.value()));
        SortedMap<String, byte[]> restored = new TreeMap<>(now);
        undo.forEach(each -> restored.compute(each.key(), (_, _) -> each.value()));
        return problem(source, restored)
                .map(reason -> new Refusal(
                        source.prefix(), reason, problem(source, now).isEmpty()));
    }

    private static Optional<String> problem(Source source, SortedMap<String, byte[]> keys) {
        try {
            SignedSets.verify(List.of(source.prefix()), source.signers(), keys);
            return Optional.empty();
        } catch (RumorException refused) {
            return Optional.of(String.valueOf(refused.getMessage()));
        }
    }

    /// Present if the undo would take a valid set from a job. That job would keep the bad files, and a new host would
    /// get none, so the undo must write nothing.
    Optional<NodeException> beforeWrite(String id) {
        return describe(refusing.stream().filter(each -> each.refusal().isNew()).toList())
                .map(text ->
                        NodeException.conditionFailed("the rollout " + id + " was not undone, because " + text, null));
    }

    /// Present if jobs refuse both states. They must not keep the undo from the other hosts, but it is no success.
    Optional<NodeException> afterWrite(String id) {
        return describe(refusing)
                .map(text -> new NodeException(
                        ErrorCode.OUTCOME_UNKNOWN,
                        "the keys of the rollout " + id + " have their previous values again, but " + text));
    }

    private Optional<String> describe(List<RefusingJob> jobs) {
        if (jobs.isEmpty()) {
            return Optional.empty();
        }
        List<String> names = jobs.stream()
                .map(each -> each.job().entry().name() + " on " + each.job().host())
                .distinct()
                .sorted()
                .toList();
        Refusal first = jobs.getFirst().refusal();
        String subject = (names.size() == 1 ? "the job " : "the jobs ") + ReaderText.abridge(names);
        // The reason can name any key of the source.
        if (!rights.allows(Rights.Action.GET, first.prefix())) {
            return Optional.of(subject + " would refuse keys that this client may not get; see 'rumor doctor'");
        }
        return Optional.of(subject + " would refuse the previous values: " + first.reason()
                + "; check out the previous files, and run 'rumor deploy DIR --prefix " + signedPrefix(first.prefix())
                + " --prune --sign-with FILE' with the key or token of a listed signer");
    }

    /// A command must pass the whole set that contains the source.
    private String signedPrefix(String source) {
        return SignedSets.manifestKeys(source).stream()
                .filter(key -> map.get(key) != null)
                .findFirst()
                .map(Manifest::prefixOf)
                .orElse(source);
    }
}
