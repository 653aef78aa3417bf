package dev.rumor.client.jobs.secrets;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.NANOSECONDS;

import dev.rumor.client.RumorClient;
import dev.rumor.client.internal.DaemonThreads;
import dev.rumor.client.text.Quantity;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeoutException;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// Runs `sops` or `age`. Without `PATH` and `HOME`, they find no plugin, no `gpg` and no other identity.
@NullMarked
final class DecryptionProcess {

    private static final int MAX_OUTPUT_BYTES = 2 * RumorClient.MAX_PAYLOAD_BYTES;
    private static final int MAX_ERROR_BYTES = 64 << 10;

    /// The words of sops and age for a bad file. Other errors can come from a wrapper, a sandbox or a signal.
    private static final Pattern DAMAGE =
            Pattern.compile("Error decrypting tree|MAC mismatch|decrypt (original )?(MAC|mac)"
                    + "|[uU]nmarshal|parsing time|yaml: |metadata|invalid dotenv|error: unexpected EOF"
                    + "|failed to read (header|nonce)|header MAC|chunk|invalid armor|trailing data");

    private DecryptionProcess() {}

    /// @throws IOException with a sentence for the user that quotes no output
    static byte[] run(List<String> command, Map<String, String> environment, byte[] input, Duration timeout)
            throws IOException {
        String program = command.get(0);
        Process process = start(command, environment);
        long deadline = System.nanoTime() + timeout.toNanos();
        try {
            DaemonThreads.start("rumor-decrypt", () -> write(process, input));
            FutureTask<byte[]> output =
                    new FutureTask<>(() -> process.getInputStream().readNBytes(MAX_OUTPUT_BYTES + 1));
            FutureTask<String> errors = new FutureTask<>(() -> readErrors(process));
            DaemonThreads.start("rumor-decrypt", output);
            DaemonThreads.start("rumor-decrypt", errors);
            byte[] plain = output.get(deadline - System.nanoTime(), NANOSECONDS);
            if (plain.length > MAX_OUTPUT_BYTES) {
                throw new IOException("the output of " + program + " exceeds " + Quantity.bytes(MAX_OUTPUT_BYTES));
            }
            if (!process.waitFor(deadline - System.nanoTime(), NANOSECONDS)) {
                throw new TimeoutException();
            }
            if (process.exitValue() != 0) {
                throw new IOException(cause(program, errors.get(deadline - System.nanoTime(), NANOSECONDS)) + " ("
                        + program + " exited with code " + process.exitValue() + ")");
            }
            return plain;
        } catch (TimeoutException e) {
            throw new IOException(program + " did not finish within " + Quantity.format(timeout), e);
        } catch (ExecutionException e) {
            throw new IOException("cannot read the output of " + program, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException(program + " was interrupted", e);
        } finally {
            process.destroyForcibly();
        }
    }

    private static Process start(List<String> command, Map<String, String> environment) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(command);
        builder.environment().clear();
        builder.environment().putAll(environment);
        try {
            return builder.start();
        } catch (IOException e) {
            throw new IOException(
                    "cannot start the program " + command.get(0) + "; install it in a directory of PATH", e);
        }
    }

    private static void write(Process process, byte[] input) {
        try (OutputStream pipe = process.getOutputStream()) {
            pipe.write(input);
        } catch (IOException closed) {
            // The program has refused the input early, and its exit code reports this.
        }
    }

    private static String readErrors(Process process) throws IOException {
        byte[] first = process.getErrorStream().readNBytes(MAX_ERROR_BYTES);
        process.getErrorStream().transferTo(OutputStream.nullOutputStream());
        return new String(first, UTF_8);
    }

    /// The errors of sops can quote plain text, for example if the type of a value was changed to `int`.
    private static String cause(String program, String errors) {
        String unwrapped = errors.replaceAll("[\\s|]+", " ");
        if (unwrapped.contains("malformed secret key")) {
            return "the identity file has a damaged key";
        }
        if (Stream.of("no identity matched", "Failed to get the data key", "passphrase")
                .anyMatch(unwrapped::contains)) {
            return "it is not encrypted for this identity";
        }
        return DAMAGE.matcher(unwrapped).find()
                ? "it is damaged, or was edited after its encryption"
                : program + " has failed for an unknown reason; it gets neither PATH nor HOME, so it must be the real"
                        + " program, not a wrapper";
    }
}
