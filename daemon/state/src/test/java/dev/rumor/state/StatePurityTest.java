package dev.rumor.state;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import dev.rumor.protocol.PurityRules;
import dev.rumor.state.map.StateMap;
import java.util.Set;
import org.junit.jupiter.api.Test;

class StatePurityTest {

    @Test
    void the_map_depends_only_on_its_input() {
        JavaClasses classes = new ClassFileImporter()
                .withImportOption(new ImportOption.DoNotIncludeTests())
                .importPackages("dev.rumor.state");
        assertThat(classes.contain(StateMap.class)).isTrue();
        Set<String> otherClasses = Set.of(
                "java.nio.charset.Charset",
                "java.security.MessageDigest",
                "java.security.NoSuchAlgorithmException",
                "java.nio.charset.StandardCharsets",
                "java.util.concurrent.atomic.AtomicReference");
        PurityRules.of("dev\\.rumor\\.(state|protocol)(\\.\\w+)?", otherClasses).forEach(rule -> rule.check(classes));
    }
}
