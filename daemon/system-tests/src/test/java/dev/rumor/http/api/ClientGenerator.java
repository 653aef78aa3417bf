package dev.rumor.http.api;

import dev.rumor.deploy.Checkout;
import dev.rumor.deploy.ExternalTool;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.NullMarked;

/// Generates a client with the default options of openapi-generator, and builds it with the program that calls it.
@NullMarked
enum ClientGenerator {
    GO("go") {
        @Override
        List<String> build(Path directory, Path client) {
            // Without modules, Go takes the only library of the client from Debian.
            String path = "GOPATH=" + directory + ":/usr/share/gocode";
            String program = directory.resolve("call").toString();
            new ExternalTool("env").run("", "GO111MODULE=off", path, "go", "build", "-o", program, source("call.go"));
            return List.of("env", "TMPDIR=" + directory, program);
        }
    },
    PYTHON("python-with-pydantic") {
        @Override
        List<String> build(Path directory, Path client) {
            return List.of("env", "PYTHONPATH=" + client, "python-with-pydantic", source("call.py"));
        }
    },
    TYPESCRIPT_FETCH("node") {
        @Override
        List<String> build(Path directory, Path client) {
            String compiler = TESTS + "/src/test/browser/node_modules/typescript/bin/tsc";
            String index = client.resolve("index.ts").toString();
            new ExternalTool("node").run("", compiler, "--strict", "--target", "es2022", "--module", "nodenext", index);
            return List.of("env", "NODE_PATH=" + client, "node", source("call.cjs"));
        }
    };

    private static final Path TESTS = Checkout.ROOT.resolve("daemon/system-tests");

    private final String tool;

    ClientGenerator(String tool) {
        this.tool = tool;
    }

    static String source(String name) {
        return TESTS + "/src/test/projects/generated-clients/" + name;
    }

    /// Returns the command that calls the client.
    List<String> generate(Path description, Path directory) {
        ExternalTool.required(tool);
        Path client = directory.resolve("src/openapi");
        new ExternalTool(System.getProperty("java.home") + "/bin/java")
                .run(
                        "",
                        "-XX:TieredStopAtLevel=1",
                        "-jar",
                        TESTS + "/target/openapi-generator-cli.jar",
                        "generate",
                        "-i",
                        description.toString(),
                        "-g",
                        name().toLowerCase(Locale.ROOT).replace('_', '-'),
                        "-o",
                        client.toString());
        return build(directory, client);
    }

    abstract List<String> build(Path directory, Path client);
}
