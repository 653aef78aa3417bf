package dev.rumor.containers;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import dev.rumor.deploy.Checkout;
import java.io.IOException;
import java.nio.channels.FileChannel;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/// Runs the test classes with this extension one after the other, also in different JVMs. Containers share the
/// processors equally, so beside a large cluster, a command can miss the time limit of its TLS handshake.
final class OneClusterAtATime implements BeforeAllCallback, AfterAllCallback {

    private FileChannel file;

    @Override
    public void beforeAll(ExtensionContext context) throws IOException {
        file = FileChannel.open(Checkout.ROOT.resolve("daemon/target/cluster.lock"), CREATE, WRITE);
        file.lock();
    }

    @Override
    public void afterAll(ExtensionContext context) throws IOException {
        if (file != null) {
            file.close();
        }
    }
}
