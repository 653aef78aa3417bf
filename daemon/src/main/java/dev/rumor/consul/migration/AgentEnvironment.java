package dev.rumor.consul.migration;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.rumor.client.security.Certificates;
import dev.rumor.client.security.CertifiedKey;
import dev.rumor.client.security.CredentialFiles;
import dev.rumor.client.text.Utf8;
import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;

/// The credentials in the environment variables of the `consul` command.
record AgentEnvironment(Map<String, String> variables) {

    String get(String name) {
        return variables.getOrDefault("CONSUL_" + name, "").strip();
    }

    boolean has(String name) {
        return !get(name).isEmpty();
    }

    /// A typo must not send the token without TLS.
    boolean flag(String name, boolean defaultValue) throws IOException {
        if (!get(name).matches("(?i)|1|t|true|0|f|false")) {
            throw new IOException("CONSUL_" + name + " must be true or false");
        }
        return has(name) ? get(name).matches("(?i)1|t|true") : defaultValue;
    }

    HttpHeaders headers() throws IOException {
        String token = has("HTTP_TOKEN_FILE")
                ? Utf8.withoutMark(CredentialFiles.read(Path.of(get("HTTP_TOKEN_FILE")), "token"))
                        .strip()
                : get("HTTP_TOKEN");
        if (!token.matches("\\p{Print}*")) {
            throw new IOException("the Consul token must be one line of ASCII");
        }
        HttpHeaders headers = new DefaultHttpHeaders().set("X-Consul-Token", token);
        if (has("HTTP_AUTH")) {
            String login = get("HTTP_AUTH") + (get("HTTP_AUTH").contains(":") ? "" : ":");
            headers.set("Authorization", "Basic " + Base64.getEncoder().encodeToString(login.getBytes(UTF_8)));
        }
        return headers;
    }

    SslContext tls() throws IOException {
        SslContextBuilder tls = SslContextBuilder.forClient().endpointIdentificationAlgorithm("HTTPS");
        if (!flag("HTTP_SSL_VERIFY", true)) {
            tls.trustManager(InsecureTrustManagerFactory.INSTANCE).endpointIdentificationAlgorithm(null);
        } else if (has("CACERT")) {
            tls.trustManager(Certificates.read(Path.of(get("CACERT"))));
        } else if (has("CAPATH")) {
            tls.trustManager(authoritiesIn(new File(get("CAPATH"))));
        }
        if (has("CLIENT_CERT") != has("CLIENT_KEY")) {
            throw new IOException("set both CONSUL_CLIENT_CERT and CONSUL_CLIENT_KEY");
        } else if (has("CLIENT_CERT")) {
            CertifiedKey own = CertifiedKey.read(Path.of(get("CLIENT_CERT")), Path.of(get("CLIENT_KEY")));
            tls.keyManager(own.key(), own.chain());
        }
        return tls.build();
    }

    private static List<X509Certificate> authoritiesIn(File directory) throws IOException {
        File[] files = directory.listFiles(File::isFile);
        if (files == null || files.length == 0) {
            throw new IOException("CONSUL_CAPATH must be a directory with certificates");
        }
        List<X509Certificate> authorities = new ArrayList<>();
        for (File each : files) {
            authorities.addAll(Certificates.read(each.toPath()));
        }
        return authorities;
    }
}
