package dev.rumor.client;

import dev.rumor.client.security.Handshake;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import javax.net.ssl.SSLParameters;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Orders the algorithms of TLS so that a handshake with a node that has a secret does not use P-256. For its first use
/// of this curve, the JDK computes a table, which takes a quarter of the time of a short command.
///
/// The client still offers all curves of its JVM, and keeps an order that the user has configured.
@NullMarked
final class TlsAlgorithms {

    private static final String GROUPS = "NamedGroups";
    private static final String SCHEMES = "SignatureSchemes";

    private TlsAlgorithms() {}

    /// Not for a node with an authority: its certificates can need a signature that [Handshake#ed25519First] lacks.
    static void avoidP256(SSLParameters parameters) {
        try {
            String[] groups = get(parameters, GROUPS);
            if (groups != null && System.getProperty("jdk.tls.namedGroups", "").isEmpty()) {
                set(parameters, GROUPS, withP384BeforeP256(groups));
            }
            if (get(parameters, SCHEMES) == null) {
                set(parameters, SCHEMES, Handshake.ed25519First());
            }
        } catch (ReflectiveOperationException beforeJava20) {
            // The default order works too.
        }
    }

    /// The JDK generates a key for X25519, which the node chooses, and another one for the first NIST curve.
    static String[] withP384BeforeP256(String[] groups) {
        List<String> order = new ArrayList<>(List.of(groups));
        if (Collections.indexOfSubList(order, List.of("x25519", "secp256r1", "secp384r1")) == 0) {
            Collections.swap(order, 1, 2);
        }
        return order.toArray(new String[0]);
    }

    /// Returns null if the JDK uses its default. This module compiles for Java 17, which lacks these methods.
    private static String @Nullable [] get(SSLParameters parameters, String property)
            throws ReflectiveOperationException {
        return (String[]) SSLParameters.class.getMethod("get" + property).invoke(parameters);
    }

    private static void set(SSLParameters parameters, String property, String[] names)
            throws ReflectiveOperationException {
        SSLParameters.class.getMethod("set" + property, String[].class).invoke(parameters, (Object) names);
    }
}
