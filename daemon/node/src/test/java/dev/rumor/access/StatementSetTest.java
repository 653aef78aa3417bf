package dev.rumor.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet;
import dev.rumor.client.security.AccessStatement;
import dev.rumor.client.security.Encoding;
import dev.rumor.client.security.Rights;
import dev.rumor.client.security.SigningKey;
import dev.rumor.client.security.StatementSigner;
import dev.rumor.client.security.Token;
import dev.rumor.proto.entries.v1.StatementBody;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StatementSetTest {

    private static final Instant NOW = Instant.now();
    private static final Token OPS = token("ops");
    private static final Token ALICE = token("alice");
    private static final Token OF_FILE = token("web");

    private final StatementSigner ops = new StatementSigner(OPS, "ops", List.of("here"));
    private final StatementSigner alice = new StatementSigner(ALICE, "alice", List.of("here"));
    private final Map<String, Rights> file = new HashMap<>(Map.of(
            key(OPS),
            Rights.admin("ops"),
            key(ALICE),
            Rights.admin("alice"),
            key(OF_FILE),
            new Rights("web", List.of())));
    private Instant clock = NOW;
    private StatementSet set = emptySet();

    private StatementSet emptySet() {
        return new StatementSet(key -> Optional.ofNullable(file.get(key)), () -> clock.toEpochMilli());
    }

    private static Token token(String name) {
        return Token.generate(name, Token.Trust.ofKeys(List.of()));
    }

    private static String key(Token token) {
        return Encoding.text(token.key().publicKey());
    }

    private Optional<Receipt> offer(AccessStatement statement) {
        Optional<Receipt> refusal = set.refusal(statement, List.of("here"), false);
        if (refusal.isEmpty() && set.isNews(statement)) {
            set.put(statement);
        }
        return refusal;
    }

    @Test
    void theOrderOfArrivalDoesNotMatter() {
        AccessStatement wide = ops.grant(token("a"), "set *", Optional.empty());
        AccessStatement narrow = ops.replace(wide, "get *", Optional.empty());
        AccessStatement other = ops.grant(token("b"), "get *", Optional.empty());
        AccessStatement revocation = alice.revoke(other.subject(), "b", false);
        List<AccessStatement> all = new ArrayList<>(List.of(
                wide, narrow, alice.signAgain(wide), other, revocation, ops.replace(other, "set *", Optional.empty())));
        Set<String> hashes = new HashSet<>();

        for (int seed = 0; seed < 20; seed++) {
            Collections.shuffle(all, new Random(seed));
            set = emptySet();
            all.forEach(each -> {
                offer(each);
                set.hash();
            });
            hashes.add(set.hash());
            assertThat(set.all()).as("seed " + seed).containsExactlyInAnyOrder(narrow, revocation);
        }
        assertThat(hashes).hasSize(1).doesNotContain(emptySet().hash());
    }

    @Test
    void noByteOfAStatementCanBeChanged() {
        byte[] signed = ops.grant(token("a"), "get a/", Optional.of(NOW)).bytes();
        for (int k = 0; k < signed.length; k++) {
            byte[] altered = signed.clone();
            altered[k] ^= 1;
            try {
                offer(new AccessStatement(altered));
            } catch (IllegalArgumentException malformed) {
                assertThat(malformed).message().isNotEmpty();
            }
            assertThat(set.all()).as("byte " + k).isEmpty();
        }
    }

    @Test
    void ofTwoAdminsWhoRevokeEachOtherOneRemains() {
        assertThat(offer(ops.revoke(key(ALICE), "alice", true))).isEmpty();
        assertThat(offer(alice.revoke(key(OPS), "ops", true))).contains(Receipt.NO_ADMIN);
    }

    @Test
    void aPaddedStatementCanBeSignedAgain() throws IOException {
        byte[] plain = alice.revoke(key(OF_FILE), "web", true).bytes();
        var padding = UnknownFieldSet.Field.newBuilder()
                .addLengthDelimited(ByteString.copyFrom(new byte[AccessStatement.MAX_BYTES - plain.length - 3]));
        byte[] body =
                StatementBody.parseFrom(Arrays.copyOf(plain, plain.length - SigningKey.SIGNATURE_BYTES)).toBuilder()
                        .setUnknownFields(UnknownFieldSet.newBuilder()
                                .addField(15, padding.build())
                                .build())
                        .build()
                        .toByteArray();
        byte[] signature =
                ALICE.key().prove(Encoding.hash("access statement", body)).signature();
        AccessStatement padded = new AccessStatement(ByteBuffer.allocate(AccessStatement.MAX_BYTES)
                .put(body)
                .put(signature)
                .array());

        assertThat(offer(new StatementSigner(OPS, "a-longer-name", List.of("here")).signAgain(padded)))
                .isEmpty();
    }

    @Test
    void theRevocationOfAFormerAdminGivesWayToAnOlderOne() {
        AccessStatement older = ops.revoke(key(OF_FILE), "web", true);
        offer(alice.signAgain(older));
        file.remove(key(ALICE));

        assertThat(offer(older)).isEmpty();
        assertThat(set.all()).containsExactly(older);
    }

    @Test
    void anAdminWhoChangesAGrantOfAStrangerDoesNotMakeItValid() {
        AccessStatement planted =
                new StatementSigner(token("ops"), "ops", List.of("here")).grant(token("ci"), "get *", Optional.empty());

        assertThat(offer(ops.replace(planted, "set *", Optional.empty()))).contains(Receipt.NO_ADMIN);
    }

    @Test
    void onlyAnUnchangedGrantLeavesAndOnlyIfTwoClocksAgree() {
        Optional<Instant> end = Optional.of(NOW.plusSeconds(60));
        AccessStatement brief = ops.grant(token("a"), "get *", end);
        AccessStatement shortened = ops.replace(ops.grant(token("b"), "get *", Optional.empty()), "get *", end);
        AccessStatement revocation = ops.revoke(key(OF_FILE), "web", true);
        List.of(brief, shortened, revocation).forEach(this::offer);

        clock = NOW.plus(Duration.ofDays(31));
        set.removeObsolete(NOW);
        assertThat(set.all()).hasSize(3);

        set.removeObsolete(clock);
        offer(brief);
        assertThat(set.all()).containsExactlyInAnyOrder(shortened, revocation);
    }

    @Test
    void aRecordedFileKeepsItsMeaningAndItsSignatures(@TempDir Path directory) throws IOException {
        try (InputStream recorded = getClass().getResourceAsStream("/golden/access-statements.bin")) {
            Files.copy(recorded, directory.resolve(StatementFile.NAME));
        }
        List<String> ids = Token.Trust.ofKeys(List.of("key")).clusterIds("default");

        List<AccessStatement> all = StatementFile.read(directory).orElseThrow().statements();

        file.put(all.getFirst().signers().getFirst(), Rights.admin("ops"));
        assertThat(all).allMatch(each -> set.refusal(each, ids, false).isEmpty());
        assertThat(all.getFirst().rightsText()).isEqualTo("get a/");
        assertThat(all.getFirst().expires()).contains(Instant.parse("2030-01-01T00:00:00Z"));
        assertThat(all.getLast().isRevocation()).isTrue();
    }

    @Test
    void aDamagedFileIsRefused(@TempDir Path directory) throws IOException {
        StatementFile content =
                new StatementFile(true, List.of("here"), List.of(ops.revoke(key(ALICE), "alice", true)));
        content.write(directory);
        assertThat(StatementFile.read(directory)).contains(content);
        Path path = directory.resolve(StatementFile.NAME);
        byte[] intact = Files.readAllBytes(path);

        for (int k = 0; k < intact.length; k++) {
            byte[] flipped = intact.clone();
            flipped[k] ^= 4;
            for (byte[] damaged : List.of(flipped, Arrays.copyOf(intact, k))) {
                Files.write(path, damaged);
                assertThatThrownBy(() -> StatementFile.read(directory)).hasMessageContaining("is damaged; copy it");
            }
        }
    }
}
