package dev.rumor;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.belongToAnyOf;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.simpleName;
import static com.tngtech.archunit.core.domain.properties.HasModifiers.Predicates.modifier;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameMatching;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption.DoNotIncludeTests;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.lang.conditions.ArchConditions;
import com.tngtech.archunit.library.dependencies.SliceAssignment;
import com.tngtech.archunit.library.dependencies.SliceIdentifier;
import dev.rumor.api.Authenticator;
import dev.rumor.node.ListenerSubscription;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Checks the dependencies between the packages and the use of libraries.
class ArchitectureTest {

    private static final JavaClasses CLASSES = new ClassFileImporter()
            .withImportOption(new DoNotIncludeTests())
            .withImportOption(location -> !location.contains("-tests.jar"))
            .withImportOption(location -> !location.contains("/dev/rumor/proto/")) // generated
            .importPackages("dev.rumor");

    private static final List<String> PACKAGES = List.of(
            "protocol",
            "state",
            "simulation",
            "wire",
            "storage",
            "keys.replica",
            "keys.watch",
            "keys.history",
            "backup",
            "host",
            "api",
            "requests",
            "services",
            "rollouts",
            "broadcasts",
            "doctor",
            "usage",
            "keys.schema",
            "net",
            "security",
            "access",
            "tcp",
            "maelstrom",
            "http",
            "dns",
            "consul",
            "metrics",
            "monitor",
            "settings",
            "node",
            "simulate",
            "bench",
            "testcontainers",
            "client");

    private static final DescribedPredicate<JavaClass> OUTSIDE_THE_API = resideInAPackage("dev.rumor..")
            .and(DescribedPredicate.not(resideInAnyPackage("dev.rumor.api", "dev.rumor.net", "dev.rumor.client..")));

    @Test
    void allPackagesHaveClasses() {
        for (String name : PACKAGES) {
            assertThat(CLASSES.that(resideInAPackage("dev.rumor." + name + "..")))
                    .as(name)
                    .isNotEmpty();
        }
        assertThat(CLASSES.contain(Main.class)).isTrue();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        protocol   | protocol
        state      | state protocol
        simulation | simulation state protocol
        wire       | wire api state protocol proto client
        wire.mapping | wire.mapping api proto client
        storage    | storage net wire state protocol client.text
        security   | security api client
        access     | access security keys.history api wire storage protocol client
        tcp        | tcp api net security host wire storage protocol client
        keys.history | keys.history api net storage state protocol client
        host       | host api net wire storage state protocol client
        keys       | keys host api net wire storage state protocol client
        api        | api protocol.log client
        backup     | backup access keys.history api keys.replica keys.watch host storage state protocol client
        requests   | requests broadcasts jobs restarts access usage keys.schema doctor backup keys.history rollouts \
                     services api security keys.replica keys.watch host wire state protocol client
        services   | services api net security keys.replica keys.watch host wire protocol client
        rollouts   | rollouts usage services api net security keys.replica keys.watch host wire state protocol client
        broadcasts | broadcasts api keys.replica keys.watch host wire storage state protocol client
        jobs       | jobs broadcasts doctor usage api keys.replica keys.watch host wire state protocol client
        restarts   | restarts jobs broadcasts doctor services api keys.replica keys.watch host wire protocol client
        doctor     | doctor access api security keys.replica keys.watch host wire state protocol client
        usage      | usage api net keys.replica keys.watch host wire storage state protocol client
        keys.schema | keys.schema api state client
        net        | net client
        maelstrom  | maelstrom host wire storage state protocol client
        metrics    | metrics api host wire protocol client
        settings   | settings client
        node       | node access broadcasts jobs restarts doctor rollouts usage keys.history services requests api \
                     net security settings tcp keys.replica keys.watch host wire storage state protocol client
        http       | http api net settings client
        dns        | dns api net client
        consul     | consul http api net settings client
        monitor    | monitor dns http metrics host protocol client
        simulate   | simulate simulation client
        bench      | bench tcp net client
        client     | client proto
        """)
    void aPackageDependsOnlyOnTheListedOnes(String name, String dependencies) {
        String[] packages = Stream.of(dependencies.strip().split(" +"))
                .map(each -> "dev.rumor." + each + "..")
                .toArray(String[]::new);
        noClasses()
                .that()
                .resideInAPackage("dev.rumor." + name.strip() + "..")
                .should()
                .dependOnClassesThat(
                        resideInAPackage("dev.rumor..").and(DescribedPredicate.not(resideInAnyPackage(packages))))
                .check(CLASSES);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        state   | entry store deletions map history apply sync cluster usage rollout
        client  | text wire security shared json cli
        client  | cli.common cli.formats cli.signing jobs.secrets jobs.template \
        cli.state cli.files cli.watch jobs cli.deploy
        host    | records feature
        keys    | history schema watch replica
        storage | log keys migration
        """)
    void aSubpackageUsesOnlyThoseBeforeIt(String parent, String order) {
        List<String> packages = Stream.of(order.split(" "))
                .map(each -> "dev.rumor." + parent + "." + each)
                .collect(Collectors.toCollection(ArrayList::new));
        if (parent.equals("state")) {
            packages.add("dev.rumor.state"); // the replica uses all its parts
        }
        for (int k = 0; k < packages.size() - 1; k++) {
            noClasses()
                    .that()
                    .resideInAPackage(packages.get(k))
                    .should()
                    .dependOnClassesThat()
                    .resideInAnyPackage(packages.subList(k + 1, packages.size()).toArray(String[]::new))
                    .check(CLASSES);
        }
    }

    /// The first table excludes the other features, which have packages of their own.
    @Test
    void theTransportUsesTheKeysOnlyThroughInterfaces() {
        noClasses()
                .that()
                .resideInAPackage("dev.rumor.tcp..")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("dev.rumor.keys..", "dev.rumor.storage.keys..")
                .check(CLASSES);
    }

    @Test
    void onlyTheStoreOfTheKeysUsesSqlite() {
        onlyIn("org.sqlite..", resideInAPackage("dev.rumor.storage.keys")).check(CLASSES);
        onlyIn("java.sql..", resideInAPackage("dev.rumor.storage.keys")).check(CLASSES);
    }

    /// The table above has the same rule for HTTP. This front end shares its package with the transport.
    @Test
    void theClientProtocolUsesOnlyTheNodeApi() {
        DescribedPredicate<JavaClass> own = nameMatching(
                        "dev\\.rumor\\.(tcp\\.clients\\.(ClientHandler|ClientTransport|FairQueue"
                                + "|ServiceHandler|RolloutHandler|JobHandler|ConsumerHandler|LeaseHandler"
                                + "|CatalogStream)|tcp\\.channel\\.(ConnectionLimits|RightsListener)"
                                + "|wire\\.clients\\.(ClientCodec|Request|Reply)"
                                + "|wire\\.frame\\.(Framing|MalformedException))(\\$.*)?")
                .forSubtype();
        noClasses()
                .that()
                .haveNameMatching("dev\\.rumor\\.tcp\\.clients\\."
                        + "(ClientHandler|ServiceHandler|RolloutHandler|JobHandler|ConsumerHandler|LeaseHandler"
                        + "|CatalogStream)(\\$.*)?")
                .should()
                .dependOnClassesThat(OUTSIDE_THE_API.and(DescribedPredicate.not(own)))
                .check(CLASSES);
    }

    /// The signatures of release 0.2 name some other classes, so this rule is about calls and fields.
    @Test
    void theEmbeddedNodeUsesOnlyTheNodeApi() {
        noClasses()
                .that(belongToAnyOf(dev.rumor.node.Rumor.class, ListenerSubscription.class))
                .should()
                .accessClassesThat(OUTSIDE_THE_API.and(DescribedPredicate.not(resideInAPackage("dev.rumor.node"))))
                .check(CLASSES);
    }

    @Test
    void onlyNetworkingPackagesUseNetty() {
        DescribedPredicate<JavaClass> framing = simpleName("Framing").or(simpleName("Decoder"));
        onlyIn(
                        "io.netty..",
                        resideInAnyPackage(
                                        "dev.rumor.tcp..",
                                        "dev.rumor.net..",
                                        "dev.rumor.security..",
                                        "dev.rumor.http..",
                                        "dev.rumor.dns..",
                                        "dev.rumor.consul..",
                                        "dev.rumor.bench..")
                                .or(resideInAPackage("dev.rumor.wire.frame").and(framing))
                                .or(belongToAnyOf(Authenticator.class)))
                .check(CLASSES);
    }

    @Test
    void aPackageOfTheProtocolUsesOnlyThoseBeforeIt() {
        String order = "version log health cluster message offers liveness ROOT"
                + " members origins links query leases routing presence receipts transfer writing trust node";
        List<String> packages = Stream.of(order.split(" "))
                .map(each -> "dev.rumor.protocol" + (each.equals("ROOT") ? "" : "." + each))
                .toList();
        classes()
                .that()
                .resideInAPackage("dev.rumor.protocol..")
                .should()
                .resideInAnyPackage(packages.toArray(String[]::new))
                .check(CLASSES);
        for (int k = 0; k < packages.size() - 1; k++) {
            noClasses()
                    .that()
                    .resideInAPackage(packages.get(k))
                    .should()
                    .dependOnClassesThat()
                    .resideInAnyPackage(packages.subList(k + 1, packages.size()).toArray(String[]::new))
                    .check(CLASSES);
        }
    }

    @Test
    void noClassOfTheProtocolAssignsAFieldOfAnotherOne() {
        noClasses()
                .that()
                .resideInAPackage("dev.rumor.protocol..")
                .should()
                .setFieldWhere(DescribedPredicate.describe(
                        "another top-level class owns it",
                        access -> !topLevel(access.getOriginOwner()).equals(topLevel(access.getTargetOwner()))))
                .check(CLASSES);
    }

    private static JavaClass topLevel(JavaClass type) {
        return type.getEnclosingClass().map(ArchitectureTest::topLevel).orElse(type);
    }

    /// A real node with an oracle would send no heartbeats, and all other members would find it absent.
    @Test
    void onlyTheSimulatorReplacesTheFailureDetector() {
        noClasses()
                .that()
                .resideOutsideOfPackages("dev.rumor.protocol..", "dev.rumor.simulation")
                .should()
                .dependOnClassesThat(simpleName("FailureOracle"))
                .orShould()
                .accessTargetWhere(DescribedPredicate.describe(
                        "it is Node.withOracle", access -> access.getName().equals("withOracle")))
                .check(CLASSES);
    }

    @Test
    void theReceiptsHaveOneEntryClass() {
        classes()
                .that()
                .resideInAPackage("dev.rumor.protocol.receipts")
                .and()
                .arePublic()
                .should()
                .haveSimpleName("ReceiptTracker")
                .check(CLASSES);
    }

    @Test
    void onlyTheMetricsUseMicrometer() {
        onlyIn("io.micrometer..", resideInAnyPackage("dev.rumor.metrics..", "dev.rumor.monitor"))
                .check(CLASSES);
    }

    @Test
    void onlyTheWirePackageAndTheClientUseProtobuf() {
        onlyIn(
                        "com.google.protobuf..",
                        resideInAnyPackage("dev.rumor.wire..", "dev.rumor.client..", "dev.rumor.proto.."))
                .check(CLASSES);
        onlyIn("dev.rumor.proto..", resideInAnyPackage("dev.rumor.wire..", "dev.rumor.client..", "dev.rumor.proto.."))
                .check(CLASSES);
    }

    /// The parent comes last, because it connects its parts.
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        dev.rumor          | program servicefiles daemon commands
        dev.rumor.consul   | index syntax definitions query kv events catalog agent migration
        dev.rumor.services | registry checks catalog
        """)
    void aPartUsesNeitherLaterPartsNorItsParent(String parent, String order) {
        List<String> later = new ArrayList<>(List.of(parent));
        for (String part : List.of(order.split(" ")).reversed()) {
            noClasses()
                    .that()
                    .resideInAPackage(parent + "." + part)
                    .should()
                    .dependOnClassesThat()
                    .resideInAnyPackage(later.toArray(String[]::new))
                    .check(CLASSES);
            later.add(parent + "." + part);
        }
    }

    @Test
    void noClassDependsOnMain() {
        noClasses()
                .that(DescribedPredicate.not(JavaClass.Predicates.belongToAnyOf(Main.class)))
                .should()
                .dependOnClassesThat(JavaClass.Predicates.belongToAnyOf(Main.class))
                .check(CLASSES);
    }

    @Test
    void packagesHaveNoCycles() {
        slices().matching("dev.rumor.(*)..").should().beFreeOfCycles().check(CLASSES);
    }

    /// The public package of the client and its three hidden parts use each other, so they count as one package.
    @Test
    void subpackagesHaveNoCycles() {
        SliceAssignment packages = new SliceAssignment() {
            @Override
            public SliceIdentifier getIdentifierOf(JavaClass type) {
                return type.getPackageName().startsWith("dev.")
                        ? SliceIdentifier.of(type.getPackageName()
                                .replaceFirst("^(dev.rumor.client).(caches|consumers|internal)$", "$1"))
                        : SliceIdentifier.ignore();
            }

            @Override
            public String getDescription() {
                return "packages";
            }
        };
        slices().assignedFrom(packages).should().beFreeOfCycles().check(CLASSES);
    }

    /// The public package is in the middle: it uses these parts, and all other parts use its values.
    @Test
    void theClientUsesOnlyItsLowerPackages() {
        String[] packages = {
            "dev.rumor.client",
            "dev.rumor.client.caches",
            "dev.rumor.client.consumers",
            "dev.rumor.client.internal",
            "dev.rumor.client.text",
            "dev.rumor.client.wire",
            "dev.rumor.client.security"
        };
        noClasses()
                .that()
                .resideInAnyPackage(packages)
                .should()
                .dependOnClassesThat(resideInAPackage("dev.rumor.client..")
                        .and(DescribedPredicate.not(resideInAnyPackage(packages))))
                .check(CLASSES);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        client      | ROOT caches consumers internal text wire security shared
        client/cli  | json cli cli.common cli.formats cli.signing cli.state cli.files cli.watch cli.deploy
        client/jobs | jobs.secrets jobs.template jobs
        """)
    void aModuleOfTheClientHasExactlyThesePackages(String module, String names) {
        String[] packages = Stream.of(names.split(" "))
                .map(each -> "dev.rumor.client" + (each.equals("ROOT") ? "" : "." + each))
                .toArray(String[]::new);
        classes().that(inModule(module)).should().resideInAnyPackage(packages).check(CLASSES);
        classes()
                .that(resideInAnyPackage(packages))
                .should(ArchConditions.be(inModule(module)))
                .check(CLASSES);
    }

    @Test
    void theClientLibraryNeedsOnlyProtobuf() {
        classes()
                .that(inModule("client"))
                .should()
                .onlyDependOnClassesThat(inModule("client")
                        .or(resideInAnyPackage(
                                "java..",
                                "javax..",
                                "jdk.net",
                                "org.jspecify..",
                                "com.google.protobuf..",
                                "com.github.benmanes.caffeine..",
                                "dev.rumor.proto..")))
                .check(CLASSES);
        // This library is optional, and only a cache loads this class.
        onlyIn(
                        "com.github.benmanes.caffeine..",
                        nameMatching(".*\\.CacheEntries(\\$.*)?").forSubtype())
                .check(CLASSES);
    }

    /// An application may have any release of the client, so the module uses only its public package.
    @Test
    void theTestcontainersModuleNeedsOnlyTheClientAndTestcontainers() {
        DescribedPredicate<JavaClass> module = inModule("client/testcontainers");
        classes()
                .that(module)
                .should()
                .resideInAPackage("dev.rumor.testcontainers")
                .andShould()
                .onlyDependOnClassesThat(module.or(resideInAnyPackage(
                                "java..",
                                "org.jspecify..",
                                "dev.rumor.client",
                                "org.testcontainers..",
                                "com.github.dockerjava.api.."))
                        .and(DescribedPredicate.not(resideInAPackage("org.testcontainers.shaded.."))))
                .check(CLASSES);
        for (String library :
                List.of("dev.rumor.testcontainers..", "org.testcontainers..", "com.github.dockerjava..")) {
            onlyIn(library, module).check(CLASSES);
        }
    }

    /// Later releases must keep each public class.
    @Test
    void theTestcontainersModuleHasTwoPublicClasses() {
        assertThat(CLASSES.that(inModule("client/testcontainers").and(modifier(JavaModifier.PUBLIC))))
                .extracting(JavaClass::getSimpleName)
                .containsExactlyInAnyOrder("RumorContainer", "RumorContainerCluster");
    }

    @ParameterizedTest
    @CsvSource({"daemon/node, client/cli", "daemon/node, client/jobs", "client/cli, client/jobs"})
    void aModuleDoesNotUse(String module, String other) {
        noClasses()
                .that(inModule(module))
                .should()
                .dependOnClassesThat(inModule(other))
                .check(CLASSES);
    }

    @Test
    void onlyTheTemplatesUsePebble() {
        onlyIn("io.pebbletemplates..", resideInAPackage("dev.rumor.client.jobs.template"))
                .check(CLASSES);
    }

    /// Maven passes a module as its jar or as its directory of classes.
    private static DescribedPredicate<JavaClass> inModule(String directory) {
        Pattern location = Pattern.compile(
                "/" + directory + "/target/classes/|/rumor-" + directory.replaceAll(".*/", "") + "-[^/]*\\.jar!");
        Set<JavaClass> members = CLASSES.stream()
                .filter(type -> location.matcher(
                                type.getSource().orElseThrow().getUri().toString())
                        .find())
                .collect(Collectors.toSet());
        return DescribedPredicate.describe(
                "in the module " + directory, type -> members.contains(type.getBaseComponentType()));
    }

    @ParameterizedTest
    @CsvSource({"tcp, channel peers clients", "wire, mapping frame records peers questions entries clients"})
    void theTransportHasOrderedPackages(String parent, String order) {
        aSubpackageUsesOnlyThoseBeforeIt(parent, order);
        noClasses()
                .that()
                .resideInAPackage("dev.rumor." + parent + ".*")
                .should()
                .dependOnClassesThat()
                .resideInAPackage("dev.rumor." + parent)
                .check(CLASSES);
    }

    /// Both classes of each listed pair are in the public API of a release, so neither can get another name.
    @Test
    void twoClassesDoNotHaveTheSameName() {
        List<String> repeated = CLASSES.stream()
                .filter(each -> each.isTopLevelClass() && !each.getSimpleName().equals("package-info"))
                .collect(Collectors.groupingBy(JavaClass::getSimpleName))
                .values()
                .stream()
                .filter(classes -> classes.size() > 1)
                .flatMap(classes -> classes.stream().map(JavaClass::getName))
                .toList();

        assertThat(repeated)
                .containsExactlyInAnyOrder(
                        // types that a NodeObserver receives, and types of the client
                        "dev.rumor.protocol.Status", "dev.rumor.client.Status",
                        "dev.rumor.protocol.cluster.Member", "dev.rumor.client.Member");
    }

    private static ArchRule onlyIn(String library, DescribedPredicate<JavaClass> users) {
        return classes()
                .that(resideInAPackage("dev.rumor..").and(DescribedPredicate.not(users)))
                .should()
                .onlyDependOnClassesThat(DescribedPredicate.not(resideInAPackage(library)));
    }
}
