package dev.rumor.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rumor.proto.client.v2.ClientReply;
import dev.rumor.proto.client.v2.ClientRequest.AskedCase;
import dev.rumor.proto.client.v2.Failure;
import dev.rumor.proto.client.v2.MembersReply;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class VersionExchangeTest {

    private static final String ANSWER_OF_0_1 =
            "this daemon knows broadcast, read, members, status, holders, leave and evict; the request is none of them";
    private static final String ANSWER_OF_0_2 =
            "unknown request: this node supports broadcast, read, members, status, receipts, leave, evict, write, get"
                    + " and watch";

    private final FakeDaemon daemon = FakeDaemon.start();

    @AfterEach
    void close() {
        daemon.close();
    }

    private RumorClient connect() {
        return RumorClient.connect(daemon.address(), Duration.ofMinutes(5));
    }

    private void refuseVersions(String text) {
        refuse(AskedCase.VERSIONS, text);
    }

    private void refuse(AskedCase kind, String text) {
        Failure failure = Failure.newBuilder()
                .setCode(Failure.Code.CODE_UNSUPPORTED)
                .setText(text)
                .build();
        daemon.on(
                kind,
                (request, client) ->
                        client.reply(request, ClientReply.newBuilder().setFailure(failure)));
    }

    @Test
    void theClientStatesTheReleaseOfTheBuild() throws IOException {
        assertThat(Files.readString(Path.of("pom.xml"))).contains("<version>" + VersionExchange.RELEASE + ".");
    }

    @Test
    void aDaemonStatesItsVersions() {
        daemon.withVersions("0.2", "n2");
        try (RumorClient client = connect()) {
            assertThat(client.versions()).isEqualTo(new Versions("0.3.0", "0.2", List.of("n2")));
        }
    }

    @Test
    void anOlderDaemonCannotTakeAJobForAWatchOfAllKeys() {
        daemon.withVersions("0.3");
        ConnectOptions options = ConnectOptions.of(Duration.ofMinutes(5));
        try (RumorClient client = connect();
                WatchReporter reporter = new WatchReporter("web", () -> "")) {
            assertThatThrownBy(client::localHost).hasMessageEndingWith("upgrade the daemon");
            assertThatThrownBy(() -> reporter.openJob(
                            "web",
                            List.of("a/"),
                            true,
                            List.of(daemon.address()),
                            options,
                            ClientIdentity.UNNAMED,
                            line -> {}))
                    .hasMessageEndingWith("upgrade the daemon");
        }
    }

    @Test
    void aDiagnosisNeedsADaemonOfRelease04() {
        refuse(AskedCase.DIAGNOSIS, ANSWER_OF_0_2);

        try (RumorClient client = connect()) {
            assertThatThrownBy(() -> client.diagnose("n1"))
                    .hasMessageEndingWith("without details of members; upgrade it to 0.7")
                    .hasFieldOrPropertyWithValue("code", ErrorCode.NEEDS_UPGRADE);
        }
    }

    @Test
    void rolloutsNeedANewerDaemonThanRelease02() {
        refuse(AskedCase.ROLLOUT, ANSWER_OF_0_2);

        try (RumorClient client = connect()) {
            assertThatThrownBy(client::rollouts)
                    .hasMessageEndingWith("without rollouts; upgrade it to 0.7")
                    .hasFieldOrPropertyWithValue("code", ErrorCode.NEEDS_UPGRADE);
        }
    }

    @Test
    void release03CannotIgnoreAPartOfADeployment() {
        List.of(AskedCase.DEPLOYMENT, AskedCase.USAGE, AskedCase.FORGET, AskedCase.SCHEMA)
                .forEach(each -> refuse(each, "unknown"));
        try (RumorClient client = connect()) {
            List<ThrowingCallable> requests = List.of(
                    () -> client.usage("a", false), () -> client.forgetReader("a", false, "curl", ""), client::schemas);
            requests.forEach(each -> assertThatThrownBy(each)
                    .hasMessageEndingWith("upgrade it to 0.7")
                    .hasFieldOrPropertyWithValue("code", ErrorCode.NEEDS_UPGRADE));
        }
    }

    @Test
    void aDaemonOfRelease02CanBeUsed() {
        refuseVersions(ANSWER_OF_0_2);
        MembersReply.Builder members = MembersReply.newBuilder();
        members.addMembersBuilder().setName("n1").setVersion("0.1.0");
        members.addMembersBuilder().setName("n2").setVersion("0.3.0");
        members.addMembersBuilder().setName("n3").setVersion("0.3.0 (held at 0.2)");
        daemon.on(
                AskedCase.MEMBERS,
                (request, client) ->
                        client.reply(request, ClientReply.newBuilder().setMembers(members)));
        try (RumorClient client = connect()) {
            assertThat(client.broadcast("", new byte[1])).hasToString(FakeDaemon.id(1));
            assertThat(client.versions()).isEqualTo(new Versions("0.2.0", "0.2", List.of("n1", "n3")));
        }
    }

    @Test
    void release02AcceptsPlainWritesButHasNoHistory() {
        refuseVersions(ANSWER_OF_0_2);
        Failure unknown =
                Failure.newBuilder().setCode(Failure.Code.CODE_UNSUPPORTED).build();
        for (AskedCase each : List.of(AskedCase.HISTORY, AskedCase.REVERT, AskedCase.PURGE)) {
            daemon.on(
                    each,
                    (request, client) ->
                            client.reply(request, ClientReply.newBuilder().setFailure(unknown)));
        }
        ClientReply.Builder members = ClientReply.newBuilder().setMembers(MembersReply.getDefaultInstance());
        daemon.on(AskedCase.MEMBERS, (request, client) -> client.reply(request, members));
        ClientReply.Builder written = ClientReply.newBuilder();
        written.getWriteBuilder().getWrittenBuilder().setFirst(7);
        daemon.on(AskedCase.WRITE, (request, client) -> client.reply(request, written));
        try (RumorClient client = connect()) {
            List<ThrowingCallable> requests = List.of(
                    () -> client.readHistory(HistoryQuery.ofKey("a")),
                    () -> client.revert(Revert.ofKey("a")),
                    () -> client.purgeHistory("a"),
                    () -> client.write(List.of(KeyChange.delete("a")), "why", Wait.local()));
            requests.forEach(each -> assertThatThrownBy(each)
                    .hasFieldOrPropertyWithValue("code", ErrorCode.NEEDS_UPGRADE)
                    .hasMessageContaining("upgrade"));
            assertThat(client.delete("a").number()).isEqualTo(7);
        }
    }

    @Test
    void theRepliesOfRelease01AreNotBelieved() {
        refuseVersions(ANSWER_OF_0_1);
        try (RumorClient client = connect()) {
            assertThatThrownBy(() -> client.broadcast("", new byte[1])).hasMessageContaining("runs Rumor 0.1");
            assertThatThrownBy(() -> client.read(ReadOptions.start()).toList()).hasMessageContaining("runs Rumor 0.1");
        }
    }
}
