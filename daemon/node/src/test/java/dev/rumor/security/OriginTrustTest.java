package dev.rumor.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rumor.broadcasts.consumers.OriginTrust;
import dev.rumor.client.RecordRange;
import dev.rumor.client.security.TrustedOrigins;
import dev.rumor.host.ApiMapper;
import dev.rumor.host.records.TestBatches;
import dev.rumor.protocol.Context;
import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Settings;
import dev.rumor.protocol.cluster.Branch;
import dev.rumor.protocol.cluster.Details;
import dev.rumor.protocol.cluster.Entry;
import dev.rumor.protocol.cluster.Member;
import dev.rumor.protocol.cluster.Proof;
import dev.rumor.protocol.cluster.Removal;
import dev.rumor.protocol.links.KnownMembers;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Position;
import dev.rumor.protocol.log.Run;
import dev.rumor.protocol.members.Membership;
import dev.rumor.tcp.peers.NodeSignatures;
import dev.rumor.wire.records.RecordCodec;
import dev.rumor.wire.records.RunCodec;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// The keys that a handler gets for its records, whatever the member list claims.
class OriginTrustTest extends SecuredNodes {

    private static final Origin OPS = new Origin("ops-1", 1);
    private static final Origin SUCCESSOR = new Origin("ops-1", 2);

    private NodeSignatures sender;
    private NodeSignatures other;
    private String key;

    @BeforeEach
    void createKeys() throws IOException {
        sender = new NodeSignatures(credentials("ops-1", new NodeSecurity.Secret(file("secret"))), "default");
        other = new NodeSignatures(credentials("ops-1", new NodeSecurity.Secret(file("secret"))), "default");
        key = ApiMapper.key(sender.key());
    }

    @Test
    void eachRecordHasTheKeyOfItsOwnOriginAfterTheNameHasChangedHands() {
        OriginTrust trust = trust(removal(OPS, sender.sign("")), member(SUCCESSOR, other.sign("")));
        List<Run> runs =
                List.of(sender.encode(write(OPS, "ops", "ops", "other", "ops")), other.encode(write(SUCCESSOR, "ops")));

        assertThat(trust.keysOf(TestBatches.of("ops", runs, gap(OPS))).join())
                .containsExactly(key, key, key, ApiMapper.key(other.key()), key);
    }

    /// The threat model: a compromised member cannot pass its records off as those of a trusted key.
    @Test
    void anEntryWithTheTrustedKeyDoesNotCoverRecordsThatThisKeyHasNotSigned() {
        Run ofSameTag = other.encode(write(OPS, "ops"));
        Run beforeSecurity = RunCodec.withChecksum(RunCodec.encode(write(OPS, "ops")));
        Run ofOtherOrigin = sender.encode(write(SUCCESSOR, "ops")).withOrigin(OPS);

        for (Entry entry : List.of(member(OPS, sender.sign("")), removal(OPS, sender.sign("")))) {
            assertThat(keys(trust(entry), ofSameTag, beforeSecurity, ofOtherOrigin))
                    .containsExactly("", "", "");
        }
    }

    @Test
    void aForgottenMemberAndOneWithoutAKeyAreUnknown() {
        for (OriginTrust trust : List.of(trust(), trust(removal(OPS, Proof.NONE)))) {
            List<Run> runs = List.of(sender.encode(write(OPS, "ops")));
            assertThat(trust.keysOf(TestBatches.of("ops", runs, gap(OPS))).join())
                    .containsExactly("", "");
        }
    }

    @Test
    void aBranchHasTheKeyOfItsWriter() {
        Run run = sender.encode(write(OPS, "ops"));
        Branch branch = new Branch(OPS, run.end());
        Run foreign = other.encode(write(OPS, "ops"));

        assertThat(keys(
                        trust(removal(OPS, sender.sign("")), branch),
                        run.withOrigin(branch.target()),
                        foreign.withOrigin(branch.target())))
                .containsExactly(key, "");
    }

    @Test
    void onlyANameWithASecretIsRefused() throws Exception {
        TestAuthority authority = new TestAuthority();
        var pem = authority.issue(file("web.pem"), "default/node/web");
        var certified = credentials("web", new NodeSecurity.Authority(pem, pem, write("ca", authority.pem())));
        OriginTrust secret = trust(member(OPS, sender.sign("")));
        TrustedOrigins mixed = new TrustedOrigins(List.of(key, "*"));

        assertThatThrownBy(() -> secret.check(mixed)).hasMessageStartingWith("cannot trust the origin *, because");
        secret.check(new TrustedOrigins(List.of(key)));
        new OriginTrust(secret.members(), Optional.empty()).check(mixed);
        new OriginTrust(secret.members(), Optional.of(new NodeSignatures(certified, "default"))).check(mixed);
    }

    private OriginTrust trust(Entry... entries) {
        var members = new Membership(new Context(other), Settings.of("web", "default", List.of(), false, "0.7.0"));
        members.load(List.of(entries));
        return new OriginTrust(new KnownMembers(null, members, null), Optional.of(other));
    }

    private static List<String> keys(OriginTrust trust, Run... runs) {
        return trust.keysOf(TestBatches.of("ops", List.of(runs), Optional.empty()))
                .join();
    }

    private static Effect.AppendOwn write(Origin origin, String... topics) {
        List<byte[]> records =
                Stream.of(topics).map(each -> RecordCodec.encode(each, DATA)).toList();
        return new Effect.AppendOwn(origin, Position.START, 1, 1, List.of(new Run.Draft(records)), true);
    }

    private static Optional<RecordRange> gap(Origin origin) {
        return Optional.of(new RecordRange(ApiMapper.id(origin, 8), 9));
    }

    private static Member member(Origin origin, Proof proof) {
        return new Member(origin, 1, true, 1, false, List.of(), "0.7.0", proof, Details.NONE);
    }

    private static Removal removal(Origin origin, Proof proof) {
        return new Removal(origin, Removal.Reason.EVICTED, 1, 0, proof);
    }
}
