package dev.rumor.tcp.peers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rumor.client.security.Encoding;
import dev.rumor.protocol.Effect;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Position;
import dev.rumor.protocol.log.Run;
import dev.rumor.protocol.message.Message;
import dev.rumor.security.NodeSecurity;
import dev.rumor.wire.frame.Framing;
import dev.rumor.wire.frame.MalformedException;
import dev.rumor.wire.peers.PeerCodec;
import dev.rumor.wire.records.RunCodec;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NodeSignaturesTest {

    private static final Origin ORIGIN = new Origin("n1", 1);
    private static final int RECORD_BYTES = 10_000;

    private NodeSignatures owner;
    private NodeSignatures other;

    @BeforeEach
    void createKeys(@TempDir Path directory) throws IOException {
        Path secret =
                Files.writeString(Files.createTempFile(directory, "secret", ""), Encoding.text(Encoding.random()));
        var options = new NodeSecurity.Options(
                "n1",
                "test",
                new NodeSecurity.Secret(secret),
                Optional.empty(),
                Optional.empty(),
                List.of(),
                List.of());
        owner = new NodeSignatures(NodeSecurity.open(options), "test");
        other = new NodeSignatures(NodeSecurity.open(options), "test");
    }

    private Run write(boolean isSealed) {
        return owner.encode(new Effect.AppendOwn(
                ORIGIN, Position.START, 7, 1, List.of(new Run.Draft(List.of(new byte[RECORD_BYTES]))), isSealed));
    }

    private static Run transmit(Run run) throws MalformedException {
        byte[] frame = PeerCodec.encode(new Message.Runs(new Message.Delivery(true, false), List.of(run)));
        ByteBuffer content =
                ByteBuffer.wrap(frame).position(Framing.LENGTH_BYTES).slice();
        return ((Message.Runs) PeerCodec.decode(content)).runs().getFirst();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void eachMemberHashesARunOnce(boolean isSealed) throws Exception {
        Run run = write(isSealed);
        long atOrigin = HashedBytes.of(() -> write(isSealed));
        long atReceiver =
                HashedBytes.of(() -> assertThat(other.isSigned(transmit(run).withOrigin(ORIGIN), owner.key()))
                        .isTrue());
        assertThat(atOrigin / RECORD_BYTES).isOne();
        assertThat(atReceiver / RECORD_BYTES).isOne();
    }

    @Test
    void aReceiverHashesTheBytesThatHaveArrived() throws MalformedException {
        Run run = write(false);
        byte[] bytes = run.bytes().clone();
        bytes[0]++;
        Run changed = new Run(ORIGIN, run.previous(), run.first(), run.clock(), new int[] {RECORD_BYTES}, bytes, 0);
        Run forged = changed.withSignature(run.signature()).withDigest(RunCodec.digest(run));

        assertThatThrownBy(() -> transmit(forged.withHash(run.end().hash()))).hasMessageContaining("wrong hash");
        Run withItsOwnHash = transmit(forged.withHash(RunCodec.hash(RunCodec.digest(changed))));
        assertThat(other.isSigned(withItsOwnHash, owner.key())).isFalse();
    }

    @Test
    void aSealIsValidForOneKeyAndOnePositionOfOneLog() {
        Position end = write(true).end();
        assertThat(owner.hasOwnSeal(ORIGIN, end)).isTrue();
        assertThat(other.hasOwnSeal(ORIGIN, end)).isFalse();
        assertThat(owner.hasOwnSeal(new Origin("n1", 2), end)).isFalse();
        assertThat(owner.hasOwnSeal(ORIGIN, new Position(8, end.hash()))).isFalse();
        assertThat(owner.hasOwnSeal(ORIGIN, new Position(7, end.hash() ^ 1L << 40)))
                .isFalse();
    }

    @Test
    void aForwarderCannotChangeAddOrRemoveASeal() {
        Run sealed = write(true);
        Run plain = write(false);
        assertThat(List.of(sealed, plain)).allMatch(this::isAccepted);
        for (int bit = 0; bit < Long.SIZE; bit++) {
            assertThat(isAccepted(sealed.withHash(sealed.end().hash() ^ 1L << bit)))
                    .isFalse();
        }
        assertThat(isAccepted(sealed.withHash(plain.end().hash()))).isFalse();
        assertThat(isAccepted(plain.withHash(sealed.end().hash()))).isFalse();
        assertThat(RunCodec.isIntact(sealed.withSignature(new byte[0]))).isFalse();
    }

    private boolean isAccepted(Run run) {
        return RunCodec.isIntact(run) && other.isSigned(run, owner.key());
    }

    @Test
    void aRunWithoutASealHasTheHashAndTheSignatureOfRelease04() {
        Run run = write(false);
        byte[] digest = RunCodec.digest(run.withoutDigest());
        assertThat(run.end().hash()).isEqualTo(RunCodec.hash(digest));
        assertThat(NodeSignatures.encode(run.signature()))
                .isEqualTo(owner.sign("run test " + ORIGIN + " 0 " + NodeSignatures.encode(digest))
                        .signature());
    }
}
