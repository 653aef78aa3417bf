package dev.rumor.security;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import com.google.protobuf.ByteString;
import dev.rumor.client.security.AccessStatement;
import dev.rumor.client.security.Certificates;
import dev.rumor.client.security.ClusterSecrets;
import dev.rumor.client.security.Encoding;
import dev.rumor.client.security.Handshake;
import dev.rumor.client.security.Rights;
import dev.rumor.client.security.SigningKey;
import dev.rumor.client.shared.Manifest;
import dev.rumor.client.text.ManifestKey;
import dev.rumor.client.text.Timestamps;
import dev.rumor.client.wire.Sha256;
import dev.rumor.fuzz.FuzzTarget;
import dev.rumor.proto.entries.v1.StatementBody;
import dev.rumor.proto.peer.v2.PeerFrame;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.message.Message;
import dev.rumor.protocol.version.ClusterVersion;
import dev.rumor.wire.frame.Framing;
import dev.rumor.wire.frame.MalformedException;
import dev.rumor.wire.peers.HandshakeFields;
import dev.rumor.wire.peers.Lineage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Base64;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSession;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.provider.MethodSource;

/// Everything with a signature. See [FuzzTarget].
public class SecurityFuzzTest {

    private static final NodeKey KEY = new NodeKey(new byte[Encoding.KEY_BYTES]);

    /// An authority, and its admission of [#KEY] as `n1`. New ones would be random, and so would their changes.
    private static final List<byte[]> ADMISSION = readAdmission();

    private static final Origin ORIGIN = new Origin("n1", 7);
    private static final Message HELLO =
            new Message.Hello("default", 2, ORIGIN, 7, 5, true, 3, "0.7.0", ClusterVersion.LOWEST, null);

    private static final FuzzTarget HANDSHAKES = new FuzzTarget(40)
            .binary("greeting", mask -> shakeHands(0, mask), new byte[1 + Encoding.KEY_BYTES])
            .binary("challenge", mask -> shakeHands(1, mask), new byte[Encoding.KEY_BYTES + 2 * Handshake.PROOF_BYTES])
            .binary("proofs", mask -> shakeHands(2, mask), new byte[2 * Handshake.PROOF_BYTES])
            .binary("result", mask -> shakeHands(3, mask), new byte[0])
            .protobuf(
                    "fields of the first frames",
                    PeerFrame.getDefaultInstance(),
                    SecurityFuzzTest::handshakeFields,
                    encode(new HandshakeFields(ORIGIN, new Lineage(1_000, ORIGIN, false, false, "restore", true))));

    private static final FuzzTarget ADMISSIONS =
            new FuzzTarget(200).binary("admission", SecurityFuzzTest::admit, ADMISSION.getLast());

    private static final FuzzTarget STATEMENTS = new FuzzTarget(300)
            .protobuf(
                    "statement",
                    StatementBody.getDefaultInstance(),
                    body -> useStatement(withSignature(body)),
                    body(true).toByteArray(),
                    body(false).toByteArray())
            .text(
                    "rights",
                    List.of(" get ", " set ", " admin", " read ", " register ", "*", "/", "web/*"),
                    SecurityFuzzTest::useRights,
                    "get web/* set web/a read news");

    private static final FuzzTarget MANIFESTS = new FuzzTarget(60)
            .text(
                    "manifest",
                    List.of("/", "..", "signature ", "prefix ", "f".repeat(64) + "  "),
                    SecurityFuzzTest::readManifest,
                    "rumor-manifest 1\nprefix web/\n" + Sha256.hex(new byte[0]) + "  conf.d/sites/shop/site.conf\n"
                            + Sha256.hex(new byte[1]) + "  templates/errors/not found.html\n");

    private static NodeSecurity security;

    @BeforeAll
    static void createCredentials(@TempDir Path directory) throws IOException {
        Path secret = Files.writeString(directory.resolve("secret"), ClusterSecrets.generate());
        security = SecuredNodes.credentials("n1", new NodeSecurity.Secret(secret));
    }

    static Stream<byte[]> handshakes() {
        return HANDSHAKES.samples();
    }

    @MethodSource("handshakes")
    @FuzzTest
    void anyChangedHandshakeIsRefused(byte[] input) {
        HANDSHAKES.run(input);
    }

    static Stream<byte[]> admissions() {
        return ADMISSIONS.samples();
    }

    @MethodSource("admissions")
    @FuzzTest
    void noAdmissionAdmitsAnotherKey(byte[] input) {
        ADMISSIONS.run(input);
    }

    static Stream<byte[]> statements() {
        return STATEMENTS.samples();
    }

    @MethodSource("statements")
    @FuzzTest
    void anyAccessStatementIsUsableOrRefused(byte[] input) {
        STATEMENTS.run(input);
    }

    static Stream<byte[]> manifests() {
        return MANIFESTS.samples();
    }

    @MethodSource("manifests")
    @FuzzTest
    void anyManifestIsReadOrRefused(byte[] input) {
        MANIFESTS.run(input);
    }

    // --- handshakes

    /// Runs both sides. The messages are random, so the input gives the length of one of them, and the bits that
    /// change.
    ///
    /// @return whether the message had a valid form
    private static boolean shakeHands(int step, byte[] mask) {
        Deque<byte[]> sent = new ArrayDeque<>();
        Consumer<byte[]> send = frame -> sent.add(Arrays.copyOfRange(frame, Short.BYTES, frame.length));
        SSLSession session = session();
        List<Authentication> sides = List.of(
                new Authentication(security, session, true, send), new Authentication(security, session, false, send));
        boolean isChanged = false;
        try {
            for (int k = 0; k < 4; k++) {
                byte[] message = sent.remove();
                byte[] arrived = k == step ? masked(message, mask) : message;
                isChanged |= !Arrays.equals(arrived, message);
                assertThat(sides.get(k % 2).receive(arrived).isPresent()).isEqualTo(k >= 2);
            }
        } catch (SSLException refused) {
            assertThat(isChanged).isTrue();
            return !refused.getMessage().equals(Handshake.invalid().getMessage());
        }
        assertThat(isChanged).as("both sides have accepted a changed message").isFalse();
        return true;
    }

    private static byte[] masked(byte[] message, byte[] mask) {
        byte[] changed = Arrays.copyOf(message, mask.length);
        for (int k = 0; k < mask.length; k++) {
            changed[k] ^= mask[k];
        }
        return changed;
    }

    /// The handshake asks a session only for the certificates.
    private static SSLSession session() {
        Certificate[] chain = {security.httpsCertificate()};
        return (SSLSession) Proxy.newProxyInstance(
                SecurityFuzzTest.class.getClassLoader(), new Class<?>[] {SSLSession.class}, (_, _, _) -> chain);
    }

    private static byte[] encode(HandshakeFields fields) {
        byte[] frame = fields.encode(HELLO);
        return Arrays.copyOfRange(frame, Framing.LENGTH_BYTES, frame.length);
    }

    private static boolean handshakeFields(byte[] frame) throws MalformedException {
        HandshakeFields fields;
        try {
            fields = HandshakeFields.decode(ByteBuffer.wrap(frame));
        } catch (MalformedException refused) {
            return false;
        }
        assertThat(HandshakeFields.decode(ByteBuffer.wrap(encode(fields)))).isEqualTo(fields);
        return true;
    }

    // --- admissions

    private static List<byte[]> readAdmission() {
        try (InputStream file = SecurityFuzzTest.class.getResourceAsStream("admission.txt")) {
            return new String(file.readAllBytes(), UTF_8)
                    .lines()
                    .map(Base64.getDecoder()::decode)
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// @return whether the certificates had a valid form
    private static boolean admit(byte[] admission) throws CertificateException {
        List<X509Certificate> authorities = Certificates.decode(ADMISSION.getFirst());
        assertThat(Admission.verify(admission, authorities, "default", "n1", new byte[Encoding.KEY_BYTES]))
                .isEmpty();
        if (Arrays.equals(admission, ADMISSION.getLast())) {
            return Admission.verify(admission, authorities, "default", "n1", KEY.publicKey())
                    .isPresent();
        }
        try {
            int start = Short.BYTES + ByteBuffer.wrap(admission).getChar();
            return !Certificates.decode(Arrays.copyOfRange(admission, start, admission.length))
                    .isEmpty();
        } catch (CertificateException | RuntimeException | StackOverflowError malformed) {
            return false;
        }
    }

    // --- access statements

    private static StatementBody body(boolean isGrant) {
        ByteString key = ByteString.copyFrom(new byte[Encoding.KEY_BYTES]);
        StatementBody.Builder body = StatementBody.newBuilder()
                .setSubject(key)
                .setName("shop")
                .addClusters("cluster")
                .addSigners(ByteString.copyFrom(KEY.publicKey()))
                .setSignerName("admin")
                .setTimeMs(1_000);
        if (isGrant) {
            body.getGrantBuilder().setBearerHash(key).setRights("get web/*").setExpiresMs(2_000);
        }
        return body.build();
    }

    /// A valid statement with a wrong signature.
    public static byte[] statement(boolean isGrant) {
        return withSignature(body(isGrant).toByteArray());
    }

    private static byte[] withSignature(byte[] body) {
        return Arrays.copyOf(body, body.length + SigningKey.SIGNATURE_BYTES);
    }

    private static boolean useRights(byte[] text) {
        StatementBody.Builder body = body(true).toBuilder();
        body.getGrantBuilder().setRights(new String(text, UTF_8));
        return useStatement(withSignature(body.build().toByteArray()));
    }

    private static boolean useStatement(byte[] encoded) {
        AccessStatement statement;
        try {
            statement = new AccessStatement(encoded);
        } catch (IllegalArgumentException refused) {
            assertThat(refused.getMessage()).isNotBlank();
            return false;
        }
        assertThat(statement.rights().isAdmin()).isFalse();
        assertThat(statement.rights().allows(Rights.Action.GET, "web/a"))
                .isEqualTo(statement.rights().denial(Rights.Action.GET, "web/a").isEmpty());
        assertThat(AccessStatement.idOf(statement.subject())).hasSize(12);
        assertThat(statement.hasExpired(Long.MAX_VALUE))
                .isEqualTo(statement.expires().map(Timestamps::format).isPresent());
        AccessStatement other = new AccessStatement(statement(true));
        if (!statement.equals(other)) {
            assertThat(statement.supersedes(other)).isNotEqualTo(other.supersedes(statement));
        }
        return true;
    }

    // --- manifests

    /// The input gets a valid signature, because the reader checks that first.
    private static boolean readManifest(byte[] text) {
        String name = "web/" + ManifestKey.NAME;
        assertThat(Manifest.read(name, text)).isEmpty();
        String signer = Encoding.text(KEY.publicKey());
        String signature = Encoding.text(KEY.sign(Encoding.hash("manifest", text)));
        ByteArrayOutputStream value = new ByteArrayOutputStream();
        value.writeBytes(text);
        value.writeBytes(("signature " + signer + " " + signature + "\n").getBytes(UTF_8));
        Optional<Manifest> manifest = Manifest.read(name, value.toByteArray());
        manifest.ifPresent(each -> {
            assertThat(each.signer()).isEqualTo(signer);
            each.hashes().forEach((key, hash) -> {
                assertThat(key).startsWith("web/");
                assertThat(new String(text, UTF_8)).contains(hash + "  " + key.substring("web/".length()));
            });
        });
        return manifest.isPresent();
    }
}
