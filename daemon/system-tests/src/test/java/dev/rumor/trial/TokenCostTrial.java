package dev.rumor.trial;

import dev.rumor.access.StatementFile;
import dev.rumor.bench.HttpDaemons;
import dev.rumor.bench.HttpLoad;
import dev.rumor.bench.KeyServer;
import dev.rumor.bench.LoadConnection;
import dev.rumor.bench.MedianAndRange;
import dev.rumor.bench.Processes;
import dev.rumor.client.security.AccessStatement;
import dev.rumor.client.security.StatementSigner;
import dev.rumor.client.security.Token;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// Compares reads at secured daemons with many grants and with one. Short rounds alternate, so that other load affects
/// both alike. Each kind has several daemons, because each JVM compiles its code differently.
@NullMarked
@Command(name = "token-cost", description = "Measure what 10,000 granted tokens cost HTTP GET.")
final class TokenCostTrial implements Callable<Integer> {

    private static final Duration WARM_UP = Duration.ofSeconds(10);
    private static final Duration ROUND = Duration.ofMillis(250);
    private static final int ROUNDS = 72;
    private static final int PAIRS = 3;
    private static final int GRANTS = 10_000;
    private static final int CLIENTS = 32;
    private static final double MIN_RATIO = 0.95;

    private record Load(KeyServer server, List<String> requests) {}

    @Option(names = "--all-tokens", description = "Send a random token with each request, instead of the same one.")
    private boolean usesAllTokens;

    @Option(names = "--rumor", paramLabel = "FILE", description = "The launcher of Rumor (that of this checkout).")
    private Path launcher = Path.of("rumor");

    private final String value = HttpLoad.newValue(100);
    private final SplittableRandom random = new SplittableRandom(1);

    @Override
    public Integer call() throws IOException, InterruptedException {
        try (ScratchDirectory scratch = ScratchDirectory.of("token-cost");
                Processes processes =
                        new Processes(List.of(launcher.toAbsolutePath().toString()), scratch.path())) {
            Runtime.getRuntime().addShutdownHook(new Thread(processes::close));
            AdminFiles files = AdminFiles.create(scratch.path());
            Token admin = Token.read(files.token());
            List<String> ids = admin.trust().clusterIds("default");
            StatementSigner signer = new StatementSigner(admin, admin.name(), ids);
            Optional<Instant> expiry = Optional.of(Instant.now().plus(Duration.ofDays(90)));
            List<Token> tokens = IntStream.range(0, GRANTS)
                    .mapToObj(k -> Token.generate("client-" + k, admin.trust()))
                    .toList();
            List<AccessStatement> grants = tokens.parallelStream()
                    .map(each -> signer.grant(each, "get app/ set app/", expiry))
                    .toList();
            List<Load> one = new ArrayList<>();
            List<Load> many = new ArrayList<>();
            for (int k = 0; k < PAIRS; k++) {
                one.add(warmUp(start(processes, files, ids, grants.subList(0, 1)), tokens.subList(0, 1)));
                many.add(warmUp(start(processes, files, ids, grants), tokens));
            }
            return compare(one, many) ? 0 : 1;
        }
    }

    private static KeyServer start(
            Processes processes, AdminFiles files, List<String> ids, List<AccessStatement> grants)
            throws IOException, InterruptedException {
        Path data = Files.createTempDirectory(processes.directory(), "data");
        Map<String, String> settings = new HashMap<>(files.settings());
        settings.put("data-dir", data.toString());
        // A daemon refuses a directory with files unless it has created the directory.
        ProcessHandle creator =
                HttpDaemons.start(processes, 1, _ -> settings).getFirst().process();
        creator.destroy();
        creator.onExit().join();
        new StatementFile(true, ids, grants).write(data);
        return HttpDaemons.start(processes, 1, _ -> settings).getFirst();
    }

    /// Each load has the same number of texts, so that the sender does the same work.
    private Load warmUp(KeyServer server, List<Token> tokens) throws IOException {
        String path = server.path() + "app/key";
        String headers = authorization(tokens.getLast()) + "Content-Length: " + value.length() + "\r\n";
        server.checkPut(LoadConnection.exchange(server.address(), server.request("PUT", path, headers) + value));
        List<String> requests = IntStream.range(0, usesAllTokens ? GRANTS : 1)
                .mapToObj(k -> server.request("GET", path, authorization(tokens.get(k % tokens.size()))))
                .toList();
        Load load = new Load(server, requests);
        // New connections use other code than one long round, and would cause new compilations.
        for (int k = 0; k < WARM_UP.dividedBy(ROUND); k++) {
            run(load);
        }
        return load;
    }

    private static String authorization(Token token) {
        return "Authorization: Bearer " + token.bearer() + "\r\n";
    }

    private HttpLoad.Result run(Load load) throws IOException {
        List<String> all = load.requests();
        return HttpLoad.get(load.server(), () -> all.get(random.nextInt(all.size())), value, CLIENTS, ROUND);
    }

    private boolean compare(List<Load> one, List<Load> many) throws IOException {
        double[] rates = new double[ROUNDS];
        double[] ratios = new double[ROUNDS];
        double[] cpuRatios = new double[ROUNDS];
        for (int k = 0; k < ROUNDS; k++) {
            HttpLoad.Result withOne = run(one.get(k % PAIRS));
            HttpLoad.Result withMany = run(many.get(k % PAIRS));
            rates[k] = withMany.perSecond();
            ratios[k] = withMany.perSecond() / withOne.perSecond();
            cpuRatios[k] = withMany.cpuMicros() / withOne.cpuMicros();
        }
        System.out.printf(
                "reads per second with %,d grants: %s%nrate, many / one: %s%nCPU per read, many / one: %s%n",
                GRANTS,
                MedianAndRange.of(rates).text("%,.0f"),
                MedianAndRange.of(ratios).text("%.3f"),
                MedianAndRange.of(cpuRatios).text("%.3f"));
        return MedianAndRange.of(ratios).median() >= MIN_RATIO;
    }
}
