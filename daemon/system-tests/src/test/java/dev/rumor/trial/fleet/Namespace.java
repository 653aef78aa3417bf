package dev.rumor.trial.fleet;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/// The network namespace of one host.
///
/// @param holder a process that keeps the namespace while the host runs no program
public record Namespace(Process holder, String address) {

    static Namespace create(String address) throws IOException {
        Process holder = new ProcessBuilder("unshare", "--net", "sh", "-c", "echo ready; exec cat")
                .redirectErrorStream(true)
                .start();
        String line = holder.inputReader().readLine();
        if (!"ready".equals(line)) {
            throw new IOException("cannot create a network namespace: " + line);
        }
        return new Namespace(holder, address);
    }

    /// `nsenter` replaces itself with the command, so signals reach the command.
    public List<String> enter(List<String> command) {
        return Stream.concat(Stream.of("nsenter", "--target", "" + holder.pid(), "--net"), command.stream())
                .toList();
    }

    /// Counts whole IP packets, also those between the members of one rack.
    long bytesSent() throws IOException {
        List<List<String>> namesAndValues =
                Files.readAllLines(Path.of("/proc/" + holder.pid() + "/net/netstat")).stream()
                        .filter(line -> line.startsWith("IpExt:"))
                        .map(line -> List.of(line.split(" ")))
                        .toList();
        return Long.parseLong(namesAndValues.get(1).get(namesAndValues.get(0).indexOf("OutOctets")));
    }
}
