package dev.rumor.client.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.rumor.client.BackupSummary;
import dev.rumor.client.FakeDaemon;
import dev.rumor.client.cli.common.CommandLineSetup;
import dev.rumor.client.cli.common.Stdio;
import dev.rumor.client.internal.KeyResults;
import dev.rumor.client.shared.BackupContent;
import dev.rumor.proto.client.v2.BackupEnd;
import dev.rumor.proto.client.v2.BackupReply;
import dev.rumor.proto.client.v2.BroadcastReply;
import dev.rumor.proto.client.v2.ClientReply;
import dev.rumor.proto.client.v2.ClientRequest.AskedCase;
import dev.rumor.proto.client.v2.WatchReply;
import dev.rumor.proto.client.v2.WriteReply;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/// The cases of `backup` and `restore` that need a faulty daemon or a terminal.
class BackupCommandTest {

    private final FakeDaemon daemon = FakeDaemon.start();
    private final ByteArrayOutputStream terminal = new ByteArrayOutputStream();

    @TempDir
    Path directory;

    @AfterEach
    void stop() {
        daemon.close();
    }

    private int run(Function<Stdio, CommandSpec> command, String typed, String option) {
        Stdio stdio = new Stdio(new ByteArrayInputStream(typed.getBytes(UTF_8)), terminal, terminal, any -> true);
        return CommandLineSetup.configure(new CommandLine(command.apply(stdio)), stdio)
                .execute(directory.resolve("file").toString(), option, "--timeout=2m", "--node=" + daemon.address());
    }

    private void assertKeepsEarlierFile(FakeDaemon.RequestHandler handler, int code, String message)
            throws IOException {
        Path file = Files.writeString(directory.resolve("file"), "earlier");
        daemon.on(AskedCase.BACKUP, handler);
        assertThat(run(stdio -> new BackupCommand(stdio).spec(), "", "--force")).isEqualTo(code);
        assertThat(terminal.toString(UTF_8)).contains(message);
        assertThat(file).hasContent("earlier");
        assertThat(directory.toFile().list()).containsExactly("file");
    }

    private static ClientReply.Builder part() {
        return ClientReply.newBuilder().setBackup(BackupReply.newBuilder().setData(ByteString.copyFromUtf8("part")));
    }

    @Test
    void aLostConnectionLeavesNoPartialFile() throws IOException {
        assertKeepsEarlierFile(
                (request, client) -> {
                    client.reply(request, part());
                    client.close();
                },
                3,
                "connection");
    }

    @Test
    void aWrongChecksumLeavesNoFile() throws IOException {
        ClientReply.Builder last = part();
        last.getBackupBuilder().setEnd(BackupEnd.newBuilder().setSha256("00"));
        assertKeepsEarlierFile((request, client) -> client.reply(request, last), 1, "checksum mismatch");
    }

    @Test
    void aPrefixIsWrittenOnlyAfterAConfirmation() {
        AtomicInteger writes = new AtomicInteger();
        WriteReply.Builder written = WriteReply.newBuilder()
                .setWritten(BroadcastReply.newBuilder()
                        .setOrigin(FakeDaemon.ORIGIN)
                        .setFirst(1)
                        .setCount(1));
        daemon.on(
                        AskedCase.WATCH,
                        (request, client) -> client.reply(
                                request,
                                ClientReply.newBuilder()
                                        .setWatch(WatchReply.newBuilder().setEnd(true))))
                .on(AskedCase.WRITE, (request, client) -> {
                    writes.incrementAndGet();
                    client.reply(request, ClientReply.newBuilder().setWrite(written));
                });
        assertThat(run(stdio -> RestoreCommand.spec(stdio, new OneValue()), "n\n", "--prefix=a"))
                .isEqualTo(1);
        assertThat(terminal.toString(UTF_8)).containsSubsequence("+ a  1", "Change 1 key", "nothing was restored");
        assertThat(writes).hasValue(0);
        assertThat(run(stdio -> RestoreCommand.spec(stdio, new OneValue()), "y\n", "--prefix=a"))
                .isZero();
        assertThat(writes).hasValue(1);
    }

    private static final class OneValue implements BackupContent {
        @Override
        public String nodeName(String chosen) {
            return chosen;
        }

        @Override
        public BackupSummary read(Path file, Consumer<Value> values, Steps steps) {
            values.accept(new Value("a", "1".getBytes(UTF_8), 0, Optional.empty(), false));
            values.accept(new Value("a/expired", new byte[0], 0, Optional.of(Instant.EPOCH), false));
            return KeyResults.backup("n1", Instant.EPOCH, 2, 0, 0, 0, "", Optional.empty());
        }

        @Override
        public Restored restore(Path file, Path directory, String name, boolean isDryRun, Steps steps) {
            throw new UnsupportedOperationException();
        }
    }
}
