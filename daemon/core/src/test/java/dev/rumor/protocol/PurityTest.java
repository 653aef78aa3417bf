package dev.rumor.protocol;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.lang.ArchRule;
import dev.rumor.protocol.node.Node;
import java.lang.reflect.Member;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/// Checks that the protocol follows the [PurityRules].
class PurityTest {

    private static final List<ArchRule> RULES = PurityRules.of("dev\\.rumor\\.protocol(\\.[a-z]+)?", Set.of());

    private static JavaClasses protocol;

    @BeforeAll
    static void importProtocol() throws URISyntaxException {
        Path classes = Path.of(
                Node.class.getProtectionDomain().getCodeSource().getLocation().toURI());
        protocol = new ClassFileImporter().importPath(classes.resolve("dev/rumor/protocol"));
    }

    @Test
    void the_protocol_depends_only_on_its_events() {
        assertThat(protocol.contain(Node.class)).isTrue();
        RULES.forEach(rule -> rule.check(protocol));
    }

    @Test
    void logs_entries_and_messages_do_not_depend_on_the_state_machine() {
        checkLayer(
                protocol,
                "version",
                "dev.rumor.protocol",
                "dev.rumor.protocol.log",
                "dev.rumor.protocol.cluster",
                "dev.rumor.protocol.message");
        checkLayer(protocol, "log", "dev.rumor.protocol", "dev.rumor.protocol.cluster", "dev.rumor.protocol.message");
        checkLayer(protocol, "cluster", "dev.rumor.protocol", "dev.rumor.protocol.message");
        checkLayer(protocol, "message", "dev.rumor.protocol");
    }

    private static void checkLayer(JavaClasses protocol, String layer, String... higherLayers) {
        noClasses()
                .that()
                .resideInAPackage("dev.rumor.protocol." + layer)
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(higherLayers)
                .check(protocol);
    }

    @Test
    void a_rule_without_classes_fails() {
        JavaClasses nothing = new ClassFileImporter().importClasses();
        for (ArchRule rule : RULES) {
            assertThatThrownBy(() -> rule.check(nothing)).isInstanceOf(AssertionError.class);
        }
    }

    @Test
    void each_violation_is_reported() {
        JavaClasses violations = new ClassFileImporter().importClasses(Violations.class);
        String reports = RULES.stream()
                .flatMap(rule -> rule.evaluate(violations).getFailureReport().getDetails().stream())
                .collect(Collectors.joining("\n"));
        List<Member> members = new ArrayList<>();
        members.addAll(Arrays.asList(Violations.class.getDeclaredMethods()));
        members.addAll(Arrays.asList(Violations.class.getDeclaredFields()));
        members.removeIf(Member::isSynthetic);
        assertThat(members).hasSizeGreaterThan(20);
        for (Member member : members) {
            assertThat(reports).contains("Violations." + member.getName());
        }
    }

    /// One violation of each kind that the rules must detect.
    @SuppressWarnings("unused")
    private static final class Violations {
        static int shared;
        static final List<String> LIST = new ArrayList<>();
        static final int[] ARRAY = new int[1];
        volatile boolean flag;
        final HashMap<String, String> hashed = null;
        final ConcurrentHashMap<String, String> concurrent = new ConcurrentHashMap<>();
        final Thread thread = null;
        final ThreadLocal<String> local = new ThreadLocal<>();
        final System.Logger logger = null;
        final java.net.Socket socket = null;

        long nano() {
            return System.nanoTime();
        }

        long millis() {
            return System.currentTimeMillis();
        }

        String environment() {
            return System.getenv("HOME");
        }

        String property() {
            return System.getProperty("user.name");
        }

        Object instant() {
            return java.time.Instant.now();
        }

        Object file() {
            return java.nio.file.Path.of("x");
        }

        Set<String> hashedSet() {
            return new HashSet<>();
        }

        int processors() {
            return Runtime.getRuntime().availableProcessors();
        }

        double mathRandom() {
            return Math.random();
        }

        double sine() {
            return Math.sin(1);
        }

        double logarithm() {
            return Math.log(2);
        }

        double power() {
            return Math.pow(2, 3) + Math.exp(1);
        }

        Object uuid() {
            return UUID.randomUUID();
        }

        Object random() {
            return new Random();
        }

        void shuffle() {
            java.util.Collections.shuffle(new ArrayList<>());
        }

        Object mapOf() {
            return Map.of("a", 1);
        }

        Object mapCopy() {
            return Map.copyOf(new java.util.TreeMap<>());
        }

        Object setOf() {
            return Set.of(1);
        }

        Object setCopy() {
            return Set.copyOf(List.of(1));
        }

        Object collectedSet() {
            return List.of(1).stream().collect(Collectors.toSet());
        }

        Object collectedMap() {
            return List.of(1).stream().collect(Collectors.toMap(k -> k, k -> k));
        }

        Object grouped() {
            return List.of(1).stream().collect(Collectors.groupingBy(k -> k));
        }

        Object parallel() {
            return List.of(1).parallelStream();
        }

        int identity() {
            return new Object().hashCode();
        }

        synchronized void locked() {}
    }
}
