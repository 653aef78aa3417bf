package dev.rumor.security;

import static dev.rumor.security.HandshakeProvider.SCOPE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.InvalidKeyException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PublicKey;
import java.security.Signature;
import java.security.spec.NamedParameterSpec;
import java.security.spec.XECPublicKeySpec;
import javax.crypto.KeyAgreement;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HandshakeProviderTest {

    private static final String OWN = "Rumor";
    private static final String JDK = "SunEC";

    @Test
    void signsAndVerifiesLikeTheJdk() throws Exception {
        KeyPair keys = KeyPairGenerator.getInstance("Ed25519").generateKeyPair();
        byte[] signature = SCOPE.call(() -> sign(keys, OWN));
        assertThat(signature).isEqualTo(sign(keys, JDK));

        Signature verifier = Signature.getInstance("Ed25519", JDK);
        for (Signature each : new Signature[] {verifier, SCOPE.call(() -> Signature.getInstance("Ed25519", OWN))}) {
            each.initVerify(keys.getPublic());
            each.update((byte) 2);
            assertThat(each.verify(signature)).isFalse();
            each.update((byte) 1);
            assertThat(each.verify(signature)).isTrue();
        }
    }

    @ParameterizedTest
    @CsvSource({"X25519, " + OWN, "X448, " + JDK})
    void agreesWithTheJdk(String curve, String provider) throws Exception {
        KeyPair own = SCOPE.call(() -> generate(curve, provider));
        KeyPair other = generate(curve, JDK);

        assertThat(SCOPE.call(() -> agree(own, other.getPublic(), provider)))
                .isEqualTo(agree(other, own.getPublic(), JDK));
        assertThat(SCOPE.call(() -> generate(curve, provider)).getPublic()).isNotEqualTo(own.getPublic());
    }

    @Test
    void refusesAPointThatWouldMakeTheSecretKnown() throws Exception {
        PublicKey weak = KeyFactory.getInstance("XDH")
                .generatePublic(new XECPublicKeySpec(NamedParameterSpec.X25519, BigInteger.ONE));

        assertThatThrownBy(() -> SCOPE.call(() -> agree(generate("X25519", OWN), weak, OWN)))
                .isInstanceOf(InvalidKeyException.class);
    }

    private static byte[] sign(KeyPair keys, String provider) throws GeneralSecurityException {
        Signature signer = Signature.getInstance("Ed25519");
        signer.initSign(keys.getPrivate());
        assertThat(signer.getProvider().getName()).isEqualTo(provider);
        signer.update(new byte[] {1});
        return signer.sign();
    }

    private static KeyPair generate(String curve, String provider) throws GeneralSecurityException {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("XDH");
        generator.initialize(new NamedParameterSpec(curve));
        assertThat(generator.getProvider().getName()).isEqualTo(provider);
        return generator.generateKeyPair();
    }

    private static byte[] agree(KeyPair own, PublicKey other, String provider) throws GeneralSecurityException {
        KeyAgreement agreement = KeyAgreement.getInstance("XDH");
        agreement.init(own.getPrivate());
        assertThat(agreement.getProvider().getName()).isEqualTo(provider);
        agreement.doPhase(other, true);
        return agreement.generateSecret("TlsPremasterSecret").getEncoded();
    }
}
