package dev.rumor.clients;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.OutsideProject;
import dev.rumor.deploy.ExternalTool;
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
        NodeClient.installed();

        assertThat(run("cd client/node; npm run lint; npm test", "npm")).containsPattern("pass [1-9]");
    }

    /// The repository is a copy, because the checkout can be a source archive or have uncommitted changes. The Python
    /// of Debian has the tools that pip would otherwise download for a build, and cachetools. With `-S`, Python
    /// finds no library, and the client must work without one until it creates a cache.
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

    /// The unit tests of that client install its package.
    @Test
    void theNodePackageHasTheVersionOfTheProject() {
        assertThat(run("cd client/node; npm pack --silent --dry-run", "npm"))
                .isEqualTo("rumor-client-" + VERSION + ".tgz");
    }
}
