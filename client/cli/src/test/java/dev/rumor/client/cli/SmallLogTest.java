package dev.rumor.client.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.client.FakeDaemon;
import dev.rumor.proto.client.v2.BroadcastReply;
import dev.rumor.proto.client.v2.ClientReply;
import dev.rumor.proto.client.v2.ClientRequest;
import dev.rumor.proto.client.v2.ClientRequest.AskedCase;
import dev.rumor.proto.client.v2.Limits;
import dev.rumor.proto.client.v2.StatusReply;
import dev.rumor.proto.client.v2.WriteReply;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SmallLogTest {

    @ParameterizedTest
    @ValueSource(strings = {"broadcast", "import"})
    void aBatchIsASmallPartOfTheLog(String command) {
        Limits.Builder limits = Limits.newBuilder()
                .setMaxPayload(1 << 20)
                .setRetainBytes(128 << 10)
                .setRetainHard(256 << 10);
        BroadcastReply.Builder stored = BroadcastReply.newBuilder()
                .setOrigin(FakeDaemon.ORIGIN)
                .setFirst(1)
                .setCount(1);
        String lines = IntStream.range(0, 500)
                .mapToObj(k -> "{\"key\":\"k" + k + "\",\"value\":\"" + "x".repeat(1_000) + "\"}\n")
                .collect(Collectors.joining());
        List<ClientRequest> requests = new CopyOnWriteArrayList<>();
        try (FakeDaemon daemon = FakeDaemon.start()) {
            new FakeKeys(daemon).onList();
            daemon.on(
                    AskedCase.STATUS,
                    (request, client) -> client.reply(
                            request,
                            ClientReply.newBuilder()
                                    .setStatus(StatusReply.newBuilder().setLimits(limits))));
            daemon.on(AskedCase.BROADCAST, (request, client) -> {
                requests.add(request);
                daemon.store(request, client);
            });
            daemon.on(AskedCase.WRITE, (request, client) -> {
                requests.add(request);
                client.reply(
                        request,
                        ClientReply.newBuilder()
                                .setWrite(WriteReply.newBuilder().setWritten(stored)));
            });
            assertThat(Cli.run(daemon, lines, command).code()).isZero();
        }
        assertThat(requests)
                .isNotEmpty()
                .allSatisfy(each -> assertThat(each.getSerializedSize()).isLessThan(33 << 10));
    }
}
