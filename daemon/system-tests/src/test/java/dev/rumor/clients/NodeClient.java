package dev.rumor.clients;

import dev.rumor.deploy.Checkout;
import dev.rumor.deploy.ExternalTool;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// The client for Node.js in this checkout.
@NullMarked
public final class NodeClient {

    private NodeClient() {}

    /// Returns its directory, with the library that its caches need and with its tools.
    public static synchronized Path installed() {
        Path client = Checkout.ROOT.resolve("client/node");
        if (!Stream.of("lru-cache", "jest").allMatch(each -> Files.exists(client.resolve("node_modules/" + each)))) {
            ExternalTool.required("npm").run("", "ci", "--silent", "--prefix", client.toString());
        }
        return client;
    }
}
