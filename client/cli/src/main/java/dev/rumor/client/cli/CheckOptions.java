package dev.rumor.client.cli;

import static dev.rumor.client.cli.common.CommandBuilder.named;

import dev.rumor.client.CheckDefinition;
import dev.rumor.client.CheckDefinition.Kind;
import dev.rumor.client.cli.common.CommandBuilder;
import dev.rumor.client.text.Quantity;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The options of `service add` that define its check.
@NullMarked
final class CheckOptions {

    private final List<CheckDefinition> checks = new ArrayList<>();
    private @Nullable Duration interval;
    private @Nullable Duration timeout;
    private boolean followsRedirects;
    private boolean usesTls;
    private boolean skipsVerify;
    private String serverName = "";
    private @Nullable Integer successes;
    private @Nullable Integer warning;
    private @Nullable Integer critical;

    CommandBuilder addTo(CommandBuilder command) {
        return addThresholds(addConnection(addKinds(command)));
    }

    private CommandBuilder addKinds(CommandBuilder command) {
        return command.option(
                        named("--check-http", "URL", "Passing if a GET of this URL has a status of 2xx."),
                        CheckDefinition::http,
                        checks::add)
                .option(
                        named("--check-tcp", "HOST:PORT", "Passing if this address accepts a connection."),
                        CheckDefinition::tcp,
                        checks::add)
                .option(
                        named("--check-grpc", "TARGET", "Passing if HOST:PORT or HOST:PORT/SERVICE reports SERVING."),
                        CheckDefinition::grpc,
                        checks::add)
                .option(
                        named("--check-ttl", "DURATION", "Critical after this time without 'rumor service report'."),
                        text -> CheckDefinition.ttl(Quantity.parseTtl(text)),
                        checks::add);
    }

    private CommandBuilder addConnection(CommandBuilder command) {
        return command.option(
                        named("--interval", "DURATION", "The time between two runs of the check. Default: 10s."),
                        Quantity::parseTtl,
                        time -> interval = time)
                .option(
                        named("--check-timeout", "DURATION", "The time limit of one run. Default: 10s."),
                        Quantity::parseTimeout,
                        time -> timeout = time)
                .flag("--follow-redirects", "Let an HTTP check follow redirects.", on -> followsRedirects = on)
                .flag("--check-tls", "Use TLS for a gRPC or TCP check.", on -> usesTls = on)
                .option(
                        named("--check-server-name", "NAME", "The name in the certificate. Default: the checked host."),
                        text -> serverName = text)
                .flag("--check-skip-verify", "Let the check accept any certificate.", on -> skipsVerify = on);
    }

    private CommandBuilder addThresholds(CommandBuilder command) {
        return command.option(
                        named("--success-before-passing", "N", "Passing after N successes in a row. Default: 1."),
                        ServiceAddCommand::number,
                        count -> successes = count)
                .option(
                        named("--failures-before-warning", "N", "A warning after N failures in a row. Default: none."),
                        ServiceAddCommand::number,
                        count -> warning = count)
                .option(
                        named("--failures-before-critical", "N", "Critical after N failures in a row. Default: 1."),
                        ServiceAddCommand::number,
                        count -> critical = count);
    }

    /// @throws IllegalArgumentException with a sentence for the user
    List<CheckDefinition> definitions() {
        refuseIf(
                checks.size() > 1,
                "use only one of --check-http, --check-tcp, --check-grpc and --check-ttl, or use a service file");
        Kind kind = checks.isEmpty() ? Kind.TTL : checks.get(0).kind();
        boolean isHttps = kind == Kind.HTTP
                && checks.get(0).target().toLowerCase(Locale.ROOT).startsWith("https:");
        String needRuns = " need --check-http or --check-tcp or --check-grpc";
        refuseIf(
                kind == Kind.TTL && (interval != null || timeout != null), "--interval and --check-timeout" + needRuns);
        refuseIf(
                kind == Kind.TTL && (successes != null || warning != null || critical != null),
                "thresholds" + needRuns);
        refuseIf(followsRedirects && kind != Kind.HTTP, "--follow-redirects needs --check-http");
        refuseIf(usesTls && kind == Kind.TTL, "--check-tls needs --check-grpc or --check-tcp");
        // A redirect from HTTP to HTTPS changes the origin, and so drops the server name.
        refuseIf(
                ((skipsVerify && !followsRedirects) || !serverName.isEmpty()) && !usesTls && !isHttps,
                "--check-server-name and --check-skip-verify need --check-tls or an https:// URL");
        return checks.stream().map(this::withOptions).toList();
    }

    private CheckDefinition withOptions(CheckDefinition check) {
        int failures = critical == null ? 1 : critical;
        return check.withInterval(interval == null ? check.interval() : interval)
                .withTimeout(timeout == null ? check.timeout() : timeout)
                .withFollowRedirects(followsRedirects)
                .withTls(usesTls)
                .withTlsServerName(serverName)
                .withSkipVerify(skipsVerify)
                .withSuccessesBeforePassing(successes == null ? 1 : successes)
                .withFailuresBeforeCritical(failures)
                .withFailuresBeforeWarning(warning == null ? failures : warning);
    }

    private static void refuseIf(boolean isInvalid, String problem) {
        if (isInvalid) {
            throw new IllegalArgumentException(problem);
        }
    }
}
