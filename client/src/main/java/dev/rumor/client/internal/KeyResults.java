package dev.rumor.client.internal;

import dev.rumor.client.BackupSummary;
import dev.rumor.client.KeyUsage;
import dev.rumor.client.RecordId;
import dev.rumor.client.RevertPlan;
import dev.rumor.client.RevertProgress;
import dev.rumor.client.SchemaReport;
import dev.rumor.proto.client.v2.BackupEnd;
import dev.rumor.proto.client.v2.RevertProgressReply;
import dev.rumor.proto.client.v2.RevertReply;
import dev.rumor.proto.client.v2.RevertStep;
import dev.rumor.proto.client.v2.SchemaReply;
import dev.rumor.proto.client.v2.UsageReply;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
/// Creates the results about the users, the rules, the reverts and the backups of keys.

@NullMarked
public final class KeyResults {

    /// In the record log, a write needs at most this much more than its value: for its key, its author, its message
    /// and the earlier writers.
    public static final int MAX_WRITE_OVERHEAD_BYTES = 8 << 10;

    private KeyResults() {}

    public static KeyUsage.Command command(
            String program, KeyUsage.CommandState state, String reason, String output, boolean isOutputHidden) {
        var message = UsageReply.Command.newBuilder()
                .setProgram(program)
                .setState(state.label())
                .setReason(reason)
                .setOutput(output)
                .setOutputHidden(isOutputHidden);
        return Wrapping.wrap(KeyUsage.Command.class, message.build());
    }

    public static KeyUsage.Client client(
            String name,
            String key,
            boolean isPrefix,
            KeyUsage.Kind kind,
            Instant lastRead,
            String write,
            KeyUsage.Received received,
            Optional<KeyUsage.Command> command) {
        var message = UsageReply.Client.newBuilder()
                .setName(name)
                .setKey(key)
                .setPrefix(isPrefix)
                .setKind(kind.label())
                .setLastReadMs(lastRead.toEpochMilli())
                .setWrite(write)
                .setReceived(received.label());
        command.ifPresent(each -> message.setCommand(Wrapping.message(each)));
        return Wrapping.wrap(KeyUsage.Client.class, message.build());
    }

    public static KeyUsage.Host host(
            String name, KeyUsage.HostState state, List<KeyUsage.Client> clients, boolean isTruncated) {
        var message = UsageReply.Host.newBuilder()
                .setName(name)
                .setState(state.label())
                .addAllClients(Wrapping.messages(clients))
                .setTruncated(isTruncated);
        return Wrapping.wrap(KeyUsage.Host.class, message.build());
    }

    public static RevertPlan.Step step(String key, Optional<RecordId> current, Optional<RecordId> restored) {
        var message = RevertStep.newBuilder()
                .setKey(key)
                .setCurrent(current.map(RecordId::toString).orElse(""))
                .setRestored(restored.map(RecordId::toString).orElse(""));
        return Wrapping.wrap(RevertPlan.Step.class, message.build());
    }

    public static RevertPlan plan(String id, List<RevertPlan.Step> steps, int changes, int deletions, int records) {
        var message = RevertReply.newBuilder()
                .setPlan(id)
                .addAllSteps(Wrapping.messages(steps))
                .setChanges(changes)
                .setDeletions(deletions)
                .setRecords(records);
        return Wrapping.wrap(RevertPlan.class, message.build());
    }

    public static RevertProgress progress(boolean isWritten, int keys, long bytes) {
        var message = RevertProgressReply.newBuilder()
                .setWritten(isWritten)
                .setKeys(keys)
                .setValueBytes(bytes);
        return Wrapping.wrap(RevertProgress.class, message.build());
    }

    public static SchemaReport.Violation violation(String key, String problem) {
        var message = SchemaReply.Violation.newBuilder().setKey(key).setProblem(problem);
        return Wrapping.wrap(SchemaReport.Violation.class, message.build());
    }

    public static BackupSummary backup(
            String node,
            Instant time,
            long keys,
            long historyEntries,
            long rollouts,
            long bytes,
            String sha256,
            Optional<Duration> outOfContact) {
        var message = BackupEnd.newBuilder()
                .setNode(node)
                .setTimeMs(time.toEpochMilli())
                .setKeys(keys)
                .setHistoryEntries(historyEntries)
                .setRollouts(rollouts)
                .setSize(bytes)
                .setSha256(sha256);
        outOfContact.map(Duration::toMillis).ifPresent(message::setOutOfContactMs);
        return Wrapping.wrap(BackupSummary.class, message.build());
    }
}
