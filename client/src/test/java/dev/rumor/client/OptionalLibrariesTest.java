package dev.rumor.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.rumor.client.wire.Library;
import dev.rumor.proto.client.v2.ClientRequest;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Applications do not inherit Jackson, Pebble and picocli, which only the commands need, nor Caffeine.
class OptionalLibrariesTest {

    /// Broadcasts a record at this address, and returns its id and the error of a cache.
    public static final class Application implements UnaryOperator<String> {
        @Override
        public String apply(String address) {
            try (RumorClient client = RumorClient.connect(Address.parse(address), Duration.ofMinutes(1))) {
                return client.broadcast("news", "hello".getBytes(StandardCharsets.UTF_8)) + " "
                        + Library.findProblem(() -> client.cache("rows")).orElseThrow();
            }
        }
    }

    @Test
    @SuppressWarnings("unchecked")
    void theLibraryNeedsOnlyProtobuf() throws Exception {
        URL[] classPath = Stream.of(Application.class, RumorClient.class, ClientRequest.class, ByteString.class)
                .map(each -> each.getProtectionDomain().getCodeSource().getLocation())
                .toArray(URL[]::new);
        try (FakeDaemon daemon = FakeDaemon.start();
                URLClassLoader loader = new URLClassLoader(classPath, ClassLoader.getPlatformClassLoader())) {
            assertThatThrownBy(() -> loader.loadClass("tools.jackson.core.json.JsonFactory"))
                    .isInstanceOf(ClassNotFoundException.class);
            UnaryOperator<String> application = (UnaryOperator<String>) loader.loadClass(Application.class.getName())
                    .getConstructor()
                    .newInstance();

            assertThat(application.apply(daemon.address().toString()))
                    .startsWith(FakeDaemon.id(1) + " Rumor needs Caffeine for caches; add com.github.ben-manes");
        }
    }
}
