package dev.rumor.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.beans.Expression;
import java.util.Arrays;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// `SecuredClientsIT` checks the handshakes, and the settings of the user.
@NullMarked
class TlsAlgorithmsTest {

    @Test
    void allCurvesRemainOnOffer() {
        assertThat(TlsAlgorithms.withP384BeforeP256("x25519 secp256r1 secp384r1 x448".split(" ")))
                .containsExactly("x25519", "secp384r1", "secp256r1", "x448");
    }

    @ParameterizedTest
    @ValueSource(strings = {"secp256r1 secp384r1", "x25519 secp256r1", "X25519MLKEM768 x25519 secp256r1 secp384r1"})
    void theOrderOfAnotherProviderRemains(String order) {
        assertThat(TlsAlgorithms.withP384BeforeP256(order.split(" "))).containsExactly(order.split(" "));
    }

    @Test
    void theDefaultsOfThisJavaChangeIfItHasTheMethods() throws Exception {
        SSLParameters parameters = SSLContext.getDefault().createSSLEngine().getSSLParameters();
        String[] suites = parameters.getCipherSuites();

        TlsAlgorithms.avoidP256(parameters);

        assertThat(parameters.getCipherSuites()).isEqualTo(suites);
        if (Runtime.version().feature() >= 20) {
            assertThat(names(parameters, "getSignatureSchemes")).startsWith("ed25519");
            assertThat(Arrays.copyOf(names(parameters, "getNamedGroups"), 2)).doesNotContain("secp256r1");
        }
    }

    private static String[] names(SSLParameters parameters, String getter) throws Exception {
        return (String[]) new Expression(parameters, getter, new Object[0]).getValue();
    }
}
