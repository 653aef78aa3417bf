package dev.rumor.client.jobs.template;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rumor.client.RumorClient;
import dev.rumor.client.cli.ClientProgram;
import io.pebbletemplates.pebble.PebbleEngine;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class LazyPebbleTest {

    @Test
    void aJobWithoutTemplatesDoesNotLoadPebble() throws Exception {
        URL[] classPath = Stream.of(Templates.class, ClientProgram.class, RumorClient.class)
                .map(each -> each.getProtectionDomain().getCodeSource().getLocation())
                .toArray(URL[]::new);
        try (URLClassLoader loader = new URLClassLoader(classPath, ClassLoader.getPlatformClassLoader())) {
            assertThatThrownBy(() -> loader.loadClass(PebbleEngine.class.getName()))
                    .isInstanceOf(ClassNotFoundException.class);
            Class<?> templates = loader.loadClass(Templates.class.getName());
            assertThat(templates.getConstructor().newInstance()).isNotNull();
        }
    }
}
