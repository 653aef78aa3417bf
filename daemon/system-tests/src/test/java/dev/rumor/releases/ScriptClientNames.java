package dev.rumor.releases;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.acceptance.Program;
import dev.rumor.deploy.Checkout;
import dev.rumor.deploy.ExternalTool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/// Finds the public names of the clients for Python and Node.js.
@NullMarked
final class ScriptClientNames {

    private static final Path PYTHON_SCRIPT = Checkout.ROOT.resolve("daemon/system-tests/src/test/clients/names.py");

    /// An exported type, or a member of the last one.
    private static final Pattern DECLARATION = Pattern.compile("(?m)^export \\w+ (\\w+)|^  (?:readonly )?(\\w+)[?:(<]");

    private ScriptClientNames() {}

    /// @param directory receives the output of Python
    static List<String> ofPython(Release release, Path directory) {
        String python = ExternalTool.required("python3").name();
        String client = release.sources().resolve("client/python").toString();
        try (Program program = Program.start(directory, python, "-B", PYTHON_SCRIPT.toString(), client)) {
            assertThat(program.exitCode()).as(() -> "" + program.errorLines()).isZero();
            return program.outputLines();
        }
    }

    /// Reads the declarations for TypeScript, which the linter of the client compares with its code.
    static List<String> ofNode(Release release) throws IOException {
        Matcher found = DECLARATION.matcher(Files.readString(release.sources().resolve("client/node/lib/types.d.ts")));
        List<String> names = new ArrayList<>();
        String type = "";
        while (found.find()) {
            type = found.group(1) == null ? type : found.group(1);
            names.add("node " + type + (found.group(2) == null ? "" : "." + found.group(2)));
        }
        return names;
    }
}
