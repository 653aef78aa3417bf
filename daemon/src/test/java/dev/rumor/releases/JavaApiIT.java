package dev.rumor.releases;

import static org.assertj.core.api.Assertions.assertThat;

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
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javassist.CtBehavior;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// A program that uses the public Java API of an earlier release still links and compiles.
@Tag(Release.NEEDS_EARLIER)
class JavaApiIT {

    /// The types that `docs/reference/java.md` lists, as [PublicApiTest] checks. Nested types belong to their outer
    /// type.
    static final Pattern PUBLIC_TYPE = Pattern.compile("dev\\.rumor\\.("
            + "client\\.\\w+"
            + "|node\\.(Rumor|Config|ListenerSubscription)"
            + "|metrics\\.NodeMetrics|host\\.NodeObserver"
            + "|Rumor|Config|host\\.Subscription|tcp\\.Address|protocol\\.Settings\\$WhenFull"
            + ")(\\$.+)?");

    /// Public types also have undocumented methods for the daemon, such as `Rumor.host` and the callbacks of
    /// `NodeObserver`. A method is internal if its signature contains one of these types.
    static final Pattern INTERNAL_TYPE = Pattern.compile("Ldev/rumor/("
            + "tcp/(?!Address;)|protocol/(?!Settings\\$WhenFull;)"
            + "|wire/|settings/|node/AssembledNode;|host/(RunningNode|QueueLevel))");

    @ParameterizedTest
    @MethodSource("dev.rumor.releases.Release#earlier")
    void thePublicApiIsCompatibleWith(Release release) {
        List<JApiClass> types = compare(release, Release.CURRENT);

        assertThat(types)
                .filteredOn(each -> each.getOldClass().isPresent())
                .extracting(JApiClass::getFullyQualifiedName)
                .contains("dev.rumor.client.RumorClient", "dev.rumor.node.Rumor", "dev.rumor.metrics.NodeMetrics");
        List<JApiClass> broken = types.stream()
                .filter(each -> !each.isBinaryCompatible() || !each.isSourceCompatible())
                .toList();
        assertThat(broken)
                .withFailMessage(() -> "incompatible with " + release + ":\n" + describe(broken))
                .isEmpty();
    }

    /// A record pattern names all components, so a new one breaks it even if the old constructor remains.
    @ParameterizedTest
    @MethodSource("dev.rumor.releases.Release#earlier")
    void publicRecordsHaveTheComponentsOf(Release release) throws Exception {
        Map<String, List<String>> released = recordComponents(release);

        assertThat(released).containsKey("dev.rumor.client.ReadEvent$Gap");
        assertThat(recordComponents(Release.CURRENT)).containsAllEntriesOf(released);
    }

    private static Map<String, List<String>> recordComponents(Release release) throws Exception {
        Map<String, List<String>> records = new TreeMap<>();
        try (URLClassLoader loader = release.newClassLoader()) {
            for (JApiClass each : compare(release, release)) {
                Class<?> type = loader.loadClass(each.getFullyQualifiedName());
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
        ClassFilter isPublic = type -> PUBLIC_TYPE.matcher(type.getName()).matches();
        BehaviorFilter isInternal = JavaApiIT::isInternal;
        options.getFilters().getIncludes().add(isPublic);
        options.getFilters().getExcludes().add(isInternal);
        return new JarArchiveComparator(options).compare(archives(older), archives(newer));
    }

    private static boolean isInternal(CtBehavior method) {
        return INTERNAL_TYPE.matcher(method.getSignature()).find();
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
