package dev.rumor.frameworks;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.deploy.ExternalTool;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Runs the unit tests of the cache backend for Django. `ClientPackagesIT` runs its linters.
@Tag("frameworks")
class DjangoBackendIT {

    @Test
    void theBackendPassesItsTests() {
        ExternalTool.required("django-python");

        String output = ExternalTool.required("bash").run("", "-euc", """
            cd client/python
            PYTHONPATH=.:tests django-python tests/frameworks/test_django.py
            """);

        assertThat(output).containsPattern("Ran [1-9][0-9]* tests");
    }
}
