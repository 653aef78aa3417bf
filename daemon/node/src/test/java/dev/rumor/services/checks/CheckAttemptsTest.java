package dev.rumor.services.checks;

import static dev.rumor.client.CheckStatus.CRITICAL;
import static dev.rumor.client.CheckStatus.PASSING;
import static dev.rumor.services.checks.CheckedServers.LOOPBACK;
import static dev.rumor.services.checks.CheckedServers.OK;
import static dev.rumor.services.checks.CheckedServers.redirect;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rumor.client.CheckDefinition;
import dev.rumor.client.CheckStatus;
import dev.rumor.net.CheckProbe.Result;
import dev.rumor.services.registry.TargetPolicy;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CheckAttemptsTest {

    @AutoClose
    private final CheckedServers servers = new CheckedServers();

    private static CheckDefinition following(int port) {
        return CheckDefinition.http("http://user:secret@app.test:" + port + "/a/b?secret")
                .withFollowRedirects(true)
                .withMethod("POST")
                .withHeaders(Map.of("X-Key", List.of("secret")))
                .withBody("secret body");
    }

    @Test
    void thePolicyAppliesToTheResolvedAddressInEachRun() throws IOException {
        int port = servers.serve();
        CheckDefinition check = CheckDefinition.tcp("app.test:" + port);
        assertThat(servers.run(check).status()).isEqualTo(PASSING);

        servers.policy.declareOwnPort(new InetSocketAddress(LOOPBACK, port));
        assertThat(servers.run(check))
                .isEqualTo(new Result(
                        CRITICAL, "a check must not connect to a port of the daemon itself: " + port, "", true));
    }

    @Test
    void anUnknownNameIsCritical() throws IOException {
        assertThat(servers.run(CheckDefinition.tcp("other.test:" + servers.serve())))
                .isEqualTo(Result.critical("cannot resolve the host name"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"http", "https", "grpc", "redirect"})
    void aSilentServerIsCriticalAfterTheTimeout(String kind) throws IOException {
        String address = "127.0.0.1:" + (kind.equals("redirect") ? servers.serve(redirect(302, "/")) : servers.serve());
        CheckDefinition check = switch (kind) {
            case "grpc" -> CheckDefinition.grpc(address);
            case "redirect" -> CheckDefinition.http("http://" + address).withFollowRedirects(true);
            default -> CheckDefinition.http(kind + "://" + address);
        };
        Result result = servers.run(check, Duration.ofMillis(50));

        assertThat(result.status()).isEqualTo(CheckStatus.CRITICAL);
        assertThat(result.output()).startsWith("no answer within 50");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        HTTP/1.1 200 OK~Content-Length: 0~~                           | PASSING  | status 200
        ~HTTP/1.0  204~~                                              | PASSING  | status 204
        HTTP/1.1 200 Ü~A b : c~ folded~no colon~~                     | PASSING  | status 200
        HTTP/1.0 200 OK~Content-Length: x~Transfer-Encoding: chunked~~ | PASSING  | status 200
        HTTP/1.1 103 Hints~Link: x~~HTTP/1.1 429 secret~~             | WARNING  | status 429
        HTTP/1.1 500 secret~~HTTP/1.1 200 OK~~                        | CRITICAL | status 500
        HTTP/1.1 101 Switching~~                                      | CRITICAL | status 101
        HTTP/1.1 2000 OK~~                                            | CRITICAL | not valid HTTP
        secret~                                                       | CRITICAL | not valid HTTP
        HTTP/1.1 200 OK~                                              | CRITICAL | empty line
        HTTP/1.1 302 Found~~                                          | CRITICAL | status 302
        HTTP/1.1 300 Choices~Location: /secret~~                      | CRITICAL | status 300
        HTTP/1.1 302 Found~Location: ftp://secret/~~                  | CRITICAL | HTTP or HTTPS URL
        HTTP/1.1 302 Found~Location: //secret/~~                      | CRITICAL | cannot resolve
        """)
    void onlyTheStatusMustBeWellFormed(String answer, CheckStatus status, String output) throws IOException {
        for (String end : List.of("\n", "\r\n")) {
            Result result = servers.run(following(servers.serve(answer.replace("~", end))));
            assertThat(result.status()).isEqualTo(status);
            assertThat(result.output()).contains(output).doesNotContain("secret");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"A: b\r\n", "abcdef"})
    void theHeadIsBounded(String part) throws IOException {
        int port = servers.serve("HTTP/1.1 200 OK\r\n" + part.repeat(200_000) + "\r\n\r\n");
        assertThat(servers.run(following(port)).output()).contains("exceeds 1 MiB");
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
        301, c,            GET /a/c
        302, ?q=1#part,    GET /a/b?q=1
        303, ../../../c,   GET /c
        307, /x/../y,      POST /y
        308, /ü b?[%]=%20, POST /%C3%BC%20b?[%25]=%20
        """)
    void aRedirectWithinTheOriginKeepsTheHeaders(int code, String location, String line) throws IOException {
        assertThat(servers.run(following(servers.serve(redirect(code, location), OK)))
                        .status())
                .isEqualTo(PASSING);
        assertThat(servers.requests.getLast())
                .startsWith(line + " HTTP/1.1")
                .contains("X-Key: secret", "Authorization")
                .endsWith(code < 307 ? "\r\n\r\n" : "secret body");
    }

    @Test
    void anotherOriginGetsNoSecretsAndCannotRestoreThem() throws IOException {
        String[] answers = {"", OK};
        int first = servers.serve(answers);
        answers[0] = redirect(307, "//app.test:" + servers.serve(redirect(307, "http://app.test:" + first)));

        assertThat(servers.run(following(first)).status()).isEqualTo(PASSING);
        assertThat(servers.requests.subList(1, 3))
                .allSatisfy(request -> assertThat(request).doesNotContain("secret", "Authorization"));
    }

    @Test
    void thePolicyAppliesToARedirect() throws IOException {
        int own = servers.serve(OK);
        servers.policy.declareOwnPort(new InetSocketAddress(LOOPBACK, own));
        Result result = servers.run(following(servers.serve(redirect(302, "http://app.test:" + own))));

        assertThat(result.output()).startsWith("after a redirect").contains("the daemon itself");
        assertThat(servers.requests).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({"true, 9, status 200", "true, 10, stopped after 10 redirects", "false, 1, follows no redirects"})
    void redirectsAreLimited(boolean follows, int count, String output) throws IOException {
        String[] answers = Collections.nCopies(count + 1, redirect(302, "/")).toArray(String[]::new);
        answers[count] = OK;
        assertThat(servers.run(following(servers.serve(answers)).withFollowRedirects(follows))
                        .output())
                .endsWith(output);
    }

    @Test
    void aScriptNeedsTheSetting() {
        CheckDefinition script = CheckDefinition.script(List.of("true"));
        assertThatThrownBy(() -> servers.policy.verify(script)).hasMessageContaining("--check-scripts");
        assertThat(servers.run(script)).isEqualTo(Result.critical(TargetPolicy.SCRIPTS_DISABLED));
    }
}
