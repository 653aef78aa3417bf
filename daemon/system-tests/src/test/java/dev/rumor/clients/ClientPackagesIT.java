package dev.rumor.clients;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.OutsideProject;
import dev.rumor.deploy.Checkout;
import dev.rumor.deploy.ExternalTool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs the linters and the unit tests of the clients for Python and Node.js, and installs their packages outside the
/// checkout. No installation uses a registry.
@NullMarked
@Tag("clients")
class ClientPackagesIT {

    private static final String VERSION = OutsideProject.version("project");

    @TempDir
    private Path outside;

    /// Runs a script in the checkout. `$1` is a directory outside it.
    private String run(String script, String... tools) {
        Stream.of(tools).forEach(ExternalTool::required);
        return ExternalTool.required("bash").run("", "-euc", "unset PYTHONPATH\n" + script, "-", outside.toString());
    }

    private void requireNodeTools() {
        if (!Files.exists(Checkout.ROOT.resolve("client/node/node_modules/typescript"))) {
            run("cd client/node; npm ci --silent", "npm");
        }
    }

    @Test
    void thePythonCodePassesItsLintersAndTests() {
        assertThat(run("""
            cd client/python
            shop=../../deploy/example/shop/shop.py
            ruff check --no-cache --config pyproject.toml . $shop
            ruff format --no-cache --config pyproject.toml --diff . $shop
            mypy --strict --cache-dir "$1" rumor tests $shop
            python3 -m unittest discover -s tests
            # The Python beside mypy has the newest cachetools.
            "$(dirname "$(realpath "$(command -v mypy)")")/python3" -m unittest discover -s tests -p test_cache.py
            """, "python3", "ruff", "mypy")).containsPattern("Ran [1-9][0-9]* tests");
    }

    @Test
    void theNodeCodePassesItsLintersAndTests() {
        requireNodeTools();

        assertThat(run("cd client/node; npm run lint; npm test", "npm")).containsPattern("pass [1-9]");
    }

    /// The repository is a copy, because the checkout can be a source archive or have uncommitted changes. The Python
    /// of Debian has the tools that pip would otherwise download for a build, and cachetools. With `-S`, Python finds
    /// no library, and the client must work without one until it creates a cache.
    @Test
    void thePythonClientInstallsFromAWheelAndFromGit() {
        String output = run("""
            mkdir -p "$1/repository/client/python"
            cp -RL client/python/{rumor,pyproject.toml,README.md,LICENSE} "$1/repository/client/python"
            cd "$1"
            git -C repository init -q
            git -C repository add .
            git -C repository -c user.name=test -c user.email=test@example.com commit -q --no-gpg-sign -m test
            offline='-q --no-index --no-deps --no-build-isolation --no-cache-dir'
            /usr/bin/python3 -m venv --system-site-packages builder
            builder/bin/pip wheel $offline ./repository/client/python
            builder/bin/pip install $offline --target from-wheel rumor_client-*-py3-none-any.whl
            builder/bin/pip install $offline --target from-git "git+file://$1/repository#subdirectory=client/python"
            rm -rf repository
            for source in wheel git; do
                test -f from-$source/rumor/py.typed
                PYTHONPATH=from-$source python3 -S -c 'import importlib.metadata, sys, rumor; rumor.Rumor().close()
            print(sys.argv[1], importlib.metadata.version("rumor-client"))' $source
            done
            builder/bin/pip install --no-index rumor_client-*-py3-none-any.whl
            builder/bin/python -c 'import rumor; print("cached", rumor.Rumor("none").cache("rows").get("key", len))'
            """, "python3", "git");

        assertThat(output.lines()).contains("wheel " + VERSION, "git " + VERSION, "cached 3");
    }

    @Test
    void theNodeClientInstallsFromATarballWithItsTypes() throws IOException {
        requireNodeTools();
        Files.writeString(outside.resolve("package.json"), "{}");
        Files.writeString(outside.resolve("typed.mts"), """
            import { Rumor } from 'rumor-client';
            export const text: string | undefined = (await new Rumor().watch('flags/')).get('checkout');
            // @ts-expect-error: binary values are no strings
            export const bytes: string | undefined = await new Rumor().get('key', { binary: true });
            """);

        String output = run("""
            tools=$PWD/client/node/node_modules
            (cd client/node; npm pack --silent --pack-destination "$1")
            cd "$1"
            npm install --silent --offline --no-audit ./rumor-client-*.tgz
            node --input-type=module -e 'import { Rumor, RumorError, WaitError } from "rumor-client"
              console.log("import", Rumor.name, RumorError.name, WaitError.name)'
            node -e 'console.log("require", ...Object.keys(require("rumor-client")))'
            "$tools/.bin/tsc" --strict --noEmit --module nodenext --typeRoots "$tools/@types" typed.mts
            """, "node", "npm");

        assertThat(output.lines())
                .contains(
                        "rumor-client-" + VERSION + ".tgz",
                        "import Rumor RumorError WaitError",
                        "require Rumor RumorError WaitError");
    }
}
