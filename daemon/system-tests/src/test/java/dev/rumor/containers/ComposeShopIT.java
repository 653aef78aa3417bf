package dev.rumor.containers;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.OneAtATime;
import dev.rumor.deploy.Checkout;
import dev.rumor.docs.DocumentationPage;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// Types the commands of docs/guides/docker.md for the shop and for another application.
@ExtendWith({Docker.class, RumorImage.Builder.class})
@OneAtATime
@Tag("compose")
class ComposeShopIT {

    static final String HANDLED = "handled on 3 of 3 hosts (12 processes)";

    private static final String APPLICATION = """
        python3 -c 'import rumor
        for url in None, "https://rumor:7500":
            print(rumor.Rumor(url).watch("flags/").get("checkout"))'
        """;

    @Test
    void allWorkersConfirmAndAnotherApplicationVerifiesTheDaemons(RumorImage image, @TempDir Path directory)
            throws IOException {
        Path file = Checkout.ROOT.resolve("compose.yaml");
        try (Compose compose = new Compose(Compose.VERSION_2, file, image.name()).with("COMPOSE_FILE", "" + file)) {
            List<String> shop = patient(block("--profile shop up")).lines().toList();
            compose.type(shop.get(0));
            assertPages(compose, "on");
            assertThat(compose.type(shop.get(1))).contains(HANDLED);
            assertThat(compose.type(shop.get(2))).endsWith(HANDLED);
            assertPages(compose, "off");
            assertFourWorkersEach(compose.type(shop.get(3)));

            String client = "--volume '" + Checkout.ROOT.resolve("client/python") + ":/client:ro,z'";
            String application = block("access grant web")
                    .strip()
                    .replace("rumor-cluster", "${COMPOSE_PROJECT_NAME}")
                    .replaceFirst("web$", "--pull=never");
            assertThat(compose.type("cd '%s'; %s %s $COMPOSE_PROJECT_NAME-shop1 %s"
                                    .formatted(directory, application, client, APPLICATION))
                            .lines())
                    .containsExactly("off", "off");

            compose.type(shop.get(4));
            assertThat(compose.run("--profile=shop", "ps", "--all", "--quiet")).isEmpty();
        }
    }

    /// A busy machine can need more than the default time of a wait.
    static String patient(String commands) {
        return commands.replace("--wait handled", "--wait handled --within 5m");
    }

    /// @param consumers the output of `rumor consumers`
    static void assertFourWorkersEach(String consumers) {
        assertThat(consumers.lines().filter(line -> line.contains("caches")))
                .hasSize(3)
                .allMatch(line -> line.contains("running (4 processes)"));
    }

    private static void assertPages(Compose compose, String checkout) throws IOException {
        for (String service : List.of("shop1", "shop2", "shop3")) {
            URI prices = URI.create("http://" + compose.address(service, 1, 8000) + "/prices");
            for (int request = 0; request < 20; request++) {
                try (InputStream page = prices.toURL().openStream()) {
                    assertThat(new String(page.readAllBytes(), StandardCharsets.UTF_8))
                            .contains("\"checkout\": \"" + checkout + "\"");
                }
            }
        }
    }

    private static String block(String content) {
        return DocumentationPage.read("docs/guides/docker.md")
                .blocks("sh")
                .map(DocumentationPage.Block::text)
                .filter(text -> text.contains(content))
                .findFirst()
                .orElseThrow();
    }
}
