package dev.rumor.acceptance;

import dev.rumor.clients.NodeClient;
import dev.rumor.containers.ProductionIT;
import dev.rumor.deploy.Checkout;
import dev.rumor.deploy.ExternalTool;
import dev.rumor.docs.DocumentationPage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/// Runs the `console` examples of each page from top to bottom, and compares their output with the page.
@Tag("guides")
class DocumentationIT {

    /// This variable replaces the `pip install` of a reader.
    static final String PYTHON_CLIENT = "PYTHONPATH=" + Checkout.ROOT.resolve("client/python");

    /// `-Dpages='keys|deploy'` runs only these pages.
    private static final String PAGES = System.getProperty("pages", "");

    @TempDir
    Path directory;

    @TestFactory
    Stream<DynamicTest> theOutputOfTheExamplesMatchesThePage() {
        ExternalTool.required("curl");
        ExternalTool.required("python3");
        return DocumentationPage.all().stream()
                .filter(page -> !page.name().equals(ReadmeIT.PAGE) && !ProductionIT.PAGES.contains(page.name()))
                .filter(page -> page.name().matches("docs/\\w+/(" + PAGES + ")\\.md") || PAGES.isEmpty())
                .filter(page -> page.blocks("console").findAny().isPresent())
                .map(page -> DynamicTest.dynamicTest(page.name(), () -> run(page)));
    }

    @Test
    void usageShowsTheOutputOfAFailedCheck() throws IOException {
        run(DocumentationPage.parse("failed-check", """
            ```toml app.toml
            sources = ["app/"]
            directory = "live"
            check = "cat live/missing"
            ```

            ```console
            $ ./rumor cluster --nodes 2
            $ ./rumor set app/rate 100 --wait all
            n1~k3f9x2/ebnjl7dk1z40
            $ ./rumor apply app.toml --node 127.0.0.1:7401
            $ ./rumor usage app/rate
            HOST CLIENT KEYS USE LAST READ RECEIVED WRITE COMMAND
            n2 rumor apply/job:app app/* command 2026-12-23T08:00:05.000Z current n1~k3f9x2/ebnjl7dk1z40 app: failed
            last failure of app on n2: check: the command ended with exit code 1
             | cat: live/missing: No such file or directory
            ```
            """));
    }

    /// Replaces the `npm install` of a reader with the versions of the lock file.
    private static Path npmPackages() {
        ExternalTool npm = ExternalTool.required("npm");
        Path project = Checkout.ROOT.resolve("daemon/system-tests/src/test/browser");
        if (!Files.exists(project.resolve("node_modules/@openfeature"))) {
            npm.run("", "ci", "--silent", "--prefix", project.toString());
        }
        return project.resolve("node_modules");
    }

    /// Saves the blocks that name a file, and installs their libraries.
    static void saveFiles(DocumentationPage page, Path home) throws IOException {
        page.saveFiles(home);
        if (page.blocks("js").anyMatch(block -> block.text().contains("from '@"))) {
            Files.createSymbolicLink(home.resolve("node_modules"), npmPackages());
        }
        // Node.js also searches the parent, so this link does not conflict with the one above.
        Path client = home.resolveSibling("node_modules/rumor-client");
        if (page.blocks("js").anyMatch(block -> block.text().contains("'rumor-client'")) && !Files.exists(client)) {
            Files.createDirectories(client.getParent());
            Files.createSymbolicLink(client, NodeClient.installed());
        }
    }

    /// Saves `app.py` and `app.mjs`, which print what their consumer and their watch have received.
    static void saveApplications(Path home) throws IOException {
        saveFiles(DocumentationPage.read("docs/guides/cache.md"), home);
        Files.writeString(home.resolve("app.py"), """
            import time
            from rumor import Rumor

            cache = {"/prices": "...", "/news": "..."}
            rumor = Rumor()
            rumor.consume("cache.*", lambda path: cache.pop(path, None), on_gap=cache.clear, name="purge")
            flags = rumor.watch("flags/", name="shop")
            while True:
                print("checkout:", flags.get("checkout", "on"), "cached:", *cache, flush=True)
                time.sleep(1)
            """);
        Files.writeString(home.resolve("app.mjs"), """
            import { Rumor } from 'rumor-client';

            const cache = new Map([['/prices', '...'], ['/news', '...']]);
            const rumor = new Rumor();
            await rumor.consume('cache.*', path => cache.delete(path), { onGap: () => cache.clear(), name: 'purge' });
            const flags = await rumor.watch('flags/', { name: 'shop' });
            const show = () => console.log('checkout:', flags.get('checkout') ?? 'on', 'cached:', ...cache.keys());
            setInterval(show, 1000);
            """);
    }

    private void run(DocumentationPage page) throws IOException {
        Path home = Files.createDirectories(directory.resolve(page.name()));
        saveFiles(page, home);
        Path python = Files.createDirectories(home.resolve("venv/bin")).resolve("python");
        Files.writeString(python, "#!/bin/sh\nexec python3 \"$@\"\n");
        Files.setPosixFilePermissions(python, PosixFilePermissions.fromString("rwxr-xr-x"));
        try (ExampleTerminals terminals = new ExampleTerminals(home)) {
            page.blocks("console").flatMap(block -> block.examples().stream()).forEach(terminals::run);
        }
    }
}
