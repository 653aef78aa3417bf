package dev.rumor.releases;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.deploy.Checkout;
import dev.rumor.node.Version;
import japicmp.cmp.JApiCmpArchive;
import japicmp.cmp.JarArchiveComparator;
import japicmp.cmp.JarArchiveComparatorOptions;
import japicmp.config.Options;
import japicmp.filter.BehaviorFilter;
import japicmp.filter.ClassFilter;
import japicmp.model.AccessModifier;
import japicmp.model.JApiClass;
import japicmp.output.stdout.StdoutOutputGenerator;
import java.lang.reflect.Modifier;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import javassist.CtBehavior;
import javassist.CtClass;

/// Checks that a program that uses the public Java API of an earlier release still links and compiles.
final class ApiComparison {

    static final Path TESTCONTAINERS_JAR =
            Checkout.ROOT.resolve("client/testcontainers/target/rumor-testcontainers-" + Version.TEXT + ".jar");

    private ApiComparison() {}

    static void assertCompatibleWith(Release release) throws Exception {
        List<JApiClass> types = compare(release, Release.CURRENT);

        assertThat(types)
                .filteredOn(each -> each.getOldClass().isPresent())
                .extracting(JApiClass::getFullyQualifiedName)
                .contains("dev.rumor.client.RumorClient", "dev.rumor.node.Rumor", "dev.rumor.metrics.NodeMetrics");
        assertUnbroken(types, release.toString());
        assertTestcontainersCompatibleWith(release.testcontainersJar());

        // A record pattern names all components, so a new one breaks it even if the old constructor remains.
        Map<String, List<String>> released = recordComponents(release, types, JApiClass::getOldClass);
        assertThat(released).containsKey("dev.rumor.client.ReadEvent$Gap");
        assertThat(recordComponents(Release.CURRENT, types, JApiClass::getNewClass))
                .containsAllEntriesOf(released);
    }

    /// This library is not a part of the program. Both versions get its dependencies from the tests, so the methods
    /// that it inherits from Testcontainers are the same.
    static void assertTestcontainersCompatibleWith(Path released) {
        JarArchiveComparatorOptions options = new JarArchiveComparatorOptions();
        options.setAccessModifier(AccessModifier.PROTECTED);
        List<JApiClass> types = new JarArchiveComparator(options)
                .compare(
                        new JApiCmpArchive(released.toFile(), "released"),
                        new JApiCmpArchive(TESTCONTAINERS_JAR.toFile(), "current"));
        assertThat(types)
                .filteredOn(each -> each.getOldClass().isPresent())
                .extracting(JApiClass::getFullyQualifiedName)
                .contains("dev.rumor.testcontainers.RumorContainer", "dev.rumor.testcontainers.RumorContainerCluster");
        assertUnbroken(types, released.toString());
    }

    private static void assertUnbroken(List<JApiClass> types, String release) {
        List<JApiClass> broken = types.stream()
                .filter(each -> !each.isBinaryCompatible() || !each.isSourceCompatible())
                .toList();
        assertThat(broken)
                .withFailMessage(() -> "incompatible with " + release + ":\n" + describe(broken))
                .isEmpty();
    }

    private static Map<String, List<String>> recordComponents(
            Release release, List<JApiClass> types, Function<JApiClass, Optional<CtClass>> side) throws Exception {
        Map<String, List<String>> records = new TreeMap<>();
        try (URLClassLoader loader = release.newClassLoader()) {
            for (CtClass each :
                    types.stream().map(side).flatMap(Optional::stream).toList()) {
                Class<?> type = loader.loadClass(each.getName());
                if (type.isRecord() && isAccessible(type)) {
                    records.put(
                            type.getName(),
                            Stream.of(type.getRecordComponents())
                                    .map(part -> part.getGenericType().getTypeName() + " " + part.getName())
                                    .toList());
                }
            }
        }
        return records;
    }

    private static boolean isAccessible(Class<?> type) {
        return type == null || Modifier.isPublic(type.getModifiers()) && isAccessible(type.getEnclosingClass());
    }

    private static List<JApiClass> compare(Release older, Release newer) {
        JarArchiveComparatorOptions options = new JarArchiveComparatorOptions();
        options.setAccessModifier(AccessModifier.PROTECTED);
        options.setClassPathMode(JarArchiveComparatorOptions.ClassPathMode.TWO_SEPARATE_CLASSPATHS);
        options.setOldClassPath(older.jars().stream().map(Path::toString).toList());
        options.setNewClassPath(newer.jars().stream().map(Path::toString).toList());
        ClassFilter isPublic =
                type -> PublicApi.PUBLIC_TYPE.matcher(type.getName()).matches();
        BehaviorFilter isInternal = ApiComparison::isInternal;
        options.getFilters().getIncludes().add(isPublic);
        options.getFilters().getExcludes().add(isInternal);
        return new JarArchiveComparator(options).compare(archives(older), archives(newer));
    }

    private static boolean isInternal(CtBehavior method) {
        return PublicApi.INTERNAL_TYPE.matcher(method.getSignature()).find();
    }

    private static List<JApiCmpArchive> archives(Release release) {
        return release.jars().stream()
                .filter(jar -> jar.getFileName().toString().startsWith("rumor"))
                .map(jar -> new JApiCmpArchive(jar.toFile(), release.version()))
                .toList();
    }

    /// The report of japicmp, which marks incompatible changes with `!` (binary) or `*` (source).
    private static String describe(List<JApiClass> types) {
        Options options = Options.newDefault();
        options.setOutputOnlyModifications(true);
        return new StdoutOutputGenerator(options, new ArrayList<>(types)).generate();
    }
}
