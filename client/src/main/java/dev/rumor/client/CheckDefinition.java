package dev.rumor.client;

import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// A health check of an instance or of a member. Other members cannot read its target or its options.
///
/// A definition is immutable. Each `with` method returns a copy, or throws an [IllegalArgumentException] if the
/// value is outside the [ServiceLimits].
@NullMarked
public final class CheckDefinition {

    public enum Kind implements Labelled {
        HTTP,
        TCP,
        TTL,
        GRPC,
        SCRIPT
    }

    /// Never changed after the constructor of the definition has received it.
    private static final class Fields implements Cloneable {
        Kind kind = Kind.TTL;
        String target = "";
        Duration ttl = Duration.ZERO;
        String id = "";
        String name = "";
        String serviceId = "";
        String notes = "";
        Duration interval = Duration.ofSeconds(10);
        Duration timeout = Duration.ofSeconds(10);
        CheckStatus initialStatus = CheckStatus.CRITICAL;
        Duration deregisterAfter = Duration.ZERO;
        String method = "GET";
        Map<String, List<String>> headers = Map.of();
        String body = "";
        boolean skipVerify;
        List<String> args = List.of();
        boolean usesTls;
        String tlsServerName = "";
        boolean followsRedirects;
        int successesBeforePassing = 1;
        int failuresBeforeCritical = 1;

        /// Zero for the same as `failuresBeforeCritical`.
        int failuresBeforeWarning;

        @Override
        protected Fields clone() {
            try {
                return (Fields) super.clone();
            } catch (CloneNotSupportedException impossible) {
                throw new AssertionError(impossible);
            }
        }
    }

    private final Fields fields;

    private CheckDefinition(Fields fields) {
        this.fields = fields;
    }

    /// A status of 2xx is passing, 429 is a warning, and everything else is critical. See also [#followsRedirects].
    public static CheckDefinition http(String url) {
        return connecting(Kind.HTTP, ServiceLimits.url(url));
    }

    /// Passing if the address accepts a connection.
    ///
    /// @param address `HOST:PORT`; without a host, `localhost`
    public static CheckDefinition tcp(String address) {
        return connecting(Kind.TCP, ServiceLimits.target("the address of a check", address));
    }

    /// Passing if the standard health service of a gRPC server reports `SERVING`.
    ///
    /// @param target `HOST:PORT` for the whole server, or `HOST:PORT/SERVICE`
    public static CheckDefinition grpc(String target) {
        return connecting(Kind.GRPC, ServiceLimits.target("the address of a check", target));
    }

    /// Runs a program without a shell. Exit code 0 is passing, 1 is a warning, and every other is critical.
    /// A node accepts a script only from its own service files, and refuses it in every request.
    ///
    /// @param args the program and its arguments
    public static CheckDefinition script(List<String> args) {
        Fields fields = new Fields();
        fields.kind = Kind.SCRIPT;
        fields.args = ServiceLimits.arguments(args);
        fields.timeout = Duration.ofSeconds(30);
        return new CheckDefinition(fields);
    }

    /// The application reports the status. The check becomes critical if there is no report for this time.
    public static CheckDefinition ttl(Duration ttl) {
        Fields fields = new Fields();
        fields.ttl = ServiceLimits.duration("the TTL of a check", ttl, ServiceLimits.MIN_INTERVAL);
        return new CheckDefinition(fields);
    }

    private static CheckDefinition connecting(Kind kind, String target) {
        Fields fields = new Fields();
        fields.kind = kind;
        fields.target = target;
        CheckDefinition check = new CheckDefinition(fields);
        check.endpoint(); // validates the host and the port
        return check;
    }

    /// The unresolved host and the port of the target; empty for a TTL check and for a script.
    public Optional<InetSocketAddress> endpoint() {
        return switch (kind()) {
            case TTL, SCRIPT -> Optional.empty();
            case HTTP -> Optional.of(endpoint(hostAndPort(URI.create(target()))));
            case TCP -> Optional.of(endpoint(target()));
            case GRPC -> Optional.of(endpoint(target().split("/", 2)[0]));
        };
    }

    private static InetSocketAddress endpoint(String address) {
        ServiceLimits.require(address.matches(".*:\\d{1,9}"), "the address of a check must have the form HOST:PORT");
        int colon = address.lastIndexOf(':');
        int port = Integer.parseInt(address.substring(colon + 1));
        return InetSocketAddress.createUnresolved(
                colon == 0 ? "localhost" : ServiceLimits.host("the host of a check", address.substring(0, colon)),
                ServiceLimits.unsignedShort("the port of a check", port, 1));
    }

    /// [URI#getHost] refuses underscores, which the names of containers often have.
    private static String hostAndPort(URI url) {
        String address = url.getRawAuthority().replaceFirst(".*@", "");
        int defaultPort = "https".equalsIgnoreCase(url.getScheme()) ? 443 : 80;
        return address.matches(".*:\\d+") ? address : address + ":" + defaultPort;
    }

    public Kind kind() {
        return fields.kind;
    }

    /// The URL or the address; empty for a TTL check and for a script.
    public String target() {
        return fields.target;
    }

    /// The program and its arguments; empty unless this is a script.
    public List<String> args() {
        return fields.args;
    }

    /// Zero unless this is a TTL check.
    public Duration ttl() {
        return fields.ttl;
    }

    /// Unique among the checks of a member. If it is empty, a check in a service definition gets `service:ID`, or
    /// `service:ID:1` and so on if there are several. Any other check gets its name.
    public String id() {
        return fields.id;
    }

    public CheckDefinition withId(String id) {
        return with(copy -> copy.id = ServiceLimits.line("the id of a check", id, ServiceLimits.MAX_CHECK_ID));
    }

    public String name() {
        return fields.name;
    }

    public CheckDefinition withName(String name) {
        return with(copy -> copy.name = ServiceLimits.line("the name of a check", name, ServiceLimits.MAX_CHECK_ID));
    }

    /// The instance to which a separate check is added; empty for the member. Ignored in a service definition.
    public String serviceId() {
        return fields.serviceId;
    }

    public CheckDefinition withServiceId(String serviceId) {
        String checked = ServiceLimits.line("the id of an instance", serviceId, ServiceLimits.MAX_ID);
        return with(copy -> copy.serviceId = checked);
    }

    public String notes() {
        return fields.notes;
    }

    /// Notes of more than 512 characters are cut, and end with `...`.
    public CheckDefinition withNotes(String notes) {
        return with(copy -> copy.notes = ServiceLimits.shortNotes(notes));
    }

    /// The default is 10 seconds.
    public Duration interval() {
        return fields.interval;
    }

    public CheckDefinition withInterval(Duration interval) {
        Duration checked = ServiceLimits.duration("the interval of a check", interval, ServiceLimits.MIN_INTERVAL);
        return with(copy -> copy.interval = checked);
    }

    /// The default is 10 seconds, and 30 seconds for a script.
    public Duration timeout() {
        return fields.timeout;
    }

    public CheckDefinition withTimeout(Duration timeout) {
        Duration checked = ServiceLimits.duration("the timeout of a check", timeout, Duration.ofMillis(1));
        return with(copy -> copy.timeout = checked);
    }

    /// The status until the first result. The default is critical.
    public CheckStatus initialStatus() {
        return fields.initialStatus;
    }

    public CheckDefinition withInitialStatus(CheckStatus initialStatus) {
        return with(copy -> copy.initialStatus = Objects.requireNonNull(initialStatus));
    }

    /// The member removes the instance when this check has been critical for so long, but for at least a minute.
    /// Zero means never.
    public Duration deregisterAfter() {
        return fields.deregisterAfter;
    }

    public CheckDefinition withDeregisterAfter(Duration deregisterAfter) {
        Duration checked = ServiceLimits.duration("the time until deregistration", deregisterAfter, Duration.ZERO);
        return with(copy -> copy.deregisterAfter = checked);
    }

    /// The default is `GET`.
    public String method() {
        return fields.method;
    }

    public CheckDefinition withMethod(String method) {
        ServiceLimits.require(method.matches("[A-Z]{1,16}"), "the method of a check must be 1 to 16 of A-Z");
        return with(copy -> copy.method = method);
    }

    public Map<String, List<String>> headers() {
        return fields.headers;
    }

    public CheckDefinition withHeaders(Map<String, List<String>> headers) {
        return with(copy -> copy.headers = ServiceLimits.headers(headers));
    }

    public String body() {
        return fields.body;
    }

    public CheckDefinition withBody(String body) {
        return with(copy -> copy.body = ServiceLimits.text("the body of a check", body, ServiceLimits.MAX_TOTAL));
    }

    /// Whether a check with TLS accepts any certificate.
    public boolean skipVerify() {
        return fields.skipVerify;
    }

    public CheckDefinition withSkipVerify(boolean skipVerify) {
        return with(copy -> copy.skipVerify = skipVerify);
    }

    /// Whether a gRPC or TCP check uses TLS. For an HTTP check, only the URL decides.
    public boolean usesTls() {
        return fields.usesTls;
    }

    public CheckDefinition withTls(boolean usesTls) {
        ServiceLimits.require(
                !usesTls || kind() == Kind.GRPC || kind() == Kind.TCP,
                "only gRPC and TCP checks have a switch for TLS; an HTTP check needs an https:// URL");
        return with(copy -> copy.usesTls = usesTls);
    }

    /// The name that a check with TLS sends, and expects in the certificate; empty for the host of the target.
    public String tlsServerName() {
        return fields.tlsServerName;
    }

    public CheckDefinition withTlsServerName(String name) {
        return with(copy -> copy.tlsServerName = name.isEmpty() ? "" : ServiceLimits.host("the TLS server name", name));
    }

    /// Whether an HTTP check follows redirects. By default, a redirect is critical.
    public boolean followsRedirects() {
        return fields.followsRedirects;
    }

    public CheckDefinition withFollowRedirects(boolean followsRedirects) {
        return with(copy -> copy.followsRedirects = followsRedirects);
    }

    /// The number of consecutive successes that end a failure. The default is 1.
    ///
    /// No threshold applies to the first result of a check, or to a TTL check.
    public int successesBeforePassing() {
        return fields.successesBeforePassing;
    }

    public CheckDefinition withSuccessesBeforePassing(int count) {
        int checked = ServiceLimits.unsignedShort("the number of successes before passing", count, 1);
        return with(copy -> copy.successesBeforePassing = checked);
    }

    /// The number of consecutive failures that make the check critical. The default is 1.
    public int failuresBeforeCritical() {
        return fields.failuresBeforeCritical;
    }

    public CheckDefinition withFailuresBeforeCritical(int count) {
        int checked = ServiceLimits.unsignedShort("the number of failures before critical", count, 1);
        return withFailures(fields.failuresBeforeWarning, checked);
    }

    /// The number of consecutive failures that cause a warning. The default is [#failuresBeforeCritical], so that
    /// there is no warning.
    public int failuresBeforeWarning() {
        return fields.failuresBeforeWarning == 0 ? fields.failuresBeforeCritical : fields.failuresBeforeWarning;
    }

    /// @param count at most [#failuresBeforeCritical], so set that first
    public CheckDefinition withFailuresBeforeWarning(int count) {
        int checked = ServiceLimits.unsignedShort("the number of failures before a warning", count, 1);
        return withFailures(checked, fields.failuresBeforeCritical);
    }

    /// Whether a threshold is above 1.
    public boolean hasThresholds() {
        return successesBeforePassing() > 1 || failuresBeforeCritical() > 1;
    }

    private CheckDefinition withFailures(int warning, int critical) {
        ServiceLimits.require(
                warning <= critical,
                "the failures before a warning (" + warning + ") must not exceed the failures before critical ("
                        + critical + ")");
        return with(copy -> {
            copy.failuresBeforeWarning = warning == critical ? 0 : warning;
            copy.failuresBeforeCritical = critical;
        });
    }

    private CheckDefinition with(Consumer<Fields> change) {
        Fields copy = fields.clone();
        change.accept(copy);
        return new CheckDefinition(copy);
    }

    private List<Object> values() {
        return List.of(
                kind(),
                target(),
                ttl(),
                id(),
                name(),
                serviceId(),
                notes(),
                interval(),
                timeout(),
                initialStatus(),
                deregisterAfter(),
                method(),
                headers(),
                body(),
                skipVerify(),
                args(),
                usesTls(),
                tlsServerName(),
                followsRedirects(),
                successesBeforePassing(),
                failuresBeforeWarning(),
                failuresBeforeCritical());
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof CheckDefinition that && values().equals(that.values());
    }

    @Override
    public int hashCode() {
        return values().hashCode();
    }

    @Override
    public String toString() {
        // The target, the arguments, the headers and the body can contain secrets.
        return "CheckDefinition" + List.of(kind(), id(), name());
    }
}
