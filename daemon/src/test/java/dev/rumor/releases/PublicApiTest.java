package dev.rumor.releases;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.client.Handling;
import dev.rumor.client.RolloutReport;
import dev.rumor.client.Status;
import dev.rumor.deploy.Checkout;
import dev.rumor.host.NodeObserver;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Executable;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// The section "Public API" of `docs/reference/java.md` agrees with the code, and with the types that `JavaApiIT`
/// compares.
///
/// `module-info` cannot express this API: public and internal types share packages, and their names must not
/// change.
class PublicApiTest {

    /// The modules that a client or an embedded node needs, without the generated code.
    private static final List<String> LIBRARIES = List.of("client", "daemon/core", "daemon/state", "daemon/node");

    private static final String INTERNAL = "This package is internal and can change in any release";
    private static final Pattern CLASS_NAME = Pattern.compile("(\\w+\\.)+[\\w$]+");

    /// Only the types of these libraries may appear in the API.
    private static final Pattern FOREIGN_API = Pattern.compile("(java|io\\.micrometer)\\..*");

    private static final Set<String> OBJECT_METHODS =
            Stream.of(Object.class.getMethods()).map(Method::getName).collect(Collectors.toSet());

    private static final String SECTION = Checkout.read("docs/reference/java.md")
            .split("\n## Public API\n")[1]
            .split("\n## ")[0];

    private static final Set<Class<?>> PUBLIC_TYPES = find("(?<=`)dev\\.rumor\\.[\\w.*]+", SECTION)
            .flatMap(PublicApiTest::resolve)
            .flatMap(PublicApiTest::withNestedTypes)
            .collect(Collectors.toSet());

    /// Applications only pass this type on, and call none of its methods.
    private static final Class<?> OPAQUE_TYPE = NodeObserver.class;

    @Test
    void theRecordedTypesAreTheDocumentedOnes() {
        Stream<Class<?>> compared = Stream.concat(LIBRARIES.stream(), Stream.of("daemon"))
                .flatMap(PublicApiTest::classNames)
                .map(PublicApiTest::load)
                .flatMap(PublicApiTest::withNestedTypes)
                .filter(type -> PublicApi.PUBLIC_TYPE.matcher(type.getName()).matches());
        assertThat(compared).containsExactlyInAnyOrderElementsOf(PUBLIC_TYPES);
    }

    @Test
    void noPublicMethodHasAnInternalType() {
        assertThat(methods()
                        .filter(each -> signature(each).anyMatch(PublicApiTest::containsInternalType))
                        .map(PublicApiTest::name))
                .isEmpty();
    }

    @Test
    void noResultHasAPublicConstructor() {
        assertThat(PUBLIC_TYPES)
                .filteredOn(type -> sharesEquality(type.getSuperclass()))
                .contains(Status.class, Handling.class, RolloutReport.class)
                .allMatch(type -> Modifier.isFinal(type.getModifiers()) && type.getConstructors().length == 0);
    }

    /// The base classes of results give an application no member that [Object] lacks.
    private static boolean sharesEquality(Class<?> base) {
        return base != null
                && base.getName().startsWith("dev.rumor.")
                && !base.isInterface()
                && base.getFields().length == 0
                && Stream.of(base.getMethods()).map(Method::getName).allMatch(OBJECT_METHODS::contains);
    }

    @Test
    void supertypesAndFieldsArePublicTypes() {
        assertThat(PUBLIC_TYPES)
                .filteredOn(type -> type != OPAQUE_TYPE)
                .allSatisfy(type -> assertThat(Stream.of(
                                        Stream.ofNullable(type.getGenericSuperclass())
                                                .filter(base -> !sharesEquality(type.getSuperclass())),
                                        Stream.of(type.getGenericInterfaces()),
                                        Stream.of(type.getFields()).map(field -> field.getGenericType()))
                                .flatMap(each -> each))
                        .noneMatch(PublicApiTest::containsInternalType));
    }

    @Test
    void eachOtherPackageOfTheLibrariesSaysThatItIsInternal() {
        Stream<Path> silent = LIBRARIES.stream()
                .flatMap(module -> classNames(module)
                        .map(name -> name.substring(0, name.lastIndexOf('.')))
                        .filter(name -> !SECTION.contains("`" + name + ".*`"))
                        .map(name -> sources(module).resolve(name.replace('.', '/') + "/package-info.java")))
                .distinct()
                .filter(file ->
                        !Files.exists(file) || !Checkout.read(file.toString()).contains(INTERNAL));
        assertThat(silent).as("files without the sentence '" + INTERNAL + "'").isEmpty();
    }

    // --- types

    private static Stream<String> find(String pattern, String text) {
        return Pattern.compile(pattern).matcher(text).results().map(MatchResult::group);
    }

    /// @param name of a type, or of a package with `.*`
    private static Stream<Class<?>> resolve(String name) {
        if (!name.endsWith(".*")) {
            return Stream.of(load(name.replaceAll("([A-Z]\\w*)\\.", "$1\\$")));
        }
        String members = Pattern.quote(name.replace("*", "")) + "\\w+";
        return LIBRARIES.stream()
                .flatMap(PublicApiTest::classNames)
                .filter(each -> each.matches(members))
                .map(PublicApiTest::load);
    }

    private static Stream<Class<?>> withNestedTypes(Class<?> type) {
        return isVisible(type.getModifiers())
                ? Stream.concat(
                        Stream.of(type), Stream.of(type.getDeclaredClasses()).flatMap(PublicApiTest::withNestedTypes))
                : Stream.empty();
    }

    private static boolean isVisible(int modifiers) {
        return Modifier.isPublic(modifiers) || Modifier.isProtected(modifiers);
    }

    private static Path sources(String module) {
        return Checkout.ROOT.resolve(module).resolve("src/main/java");
    }

    private static Stream<String> classNames(String module) {
        try (Stream<Path> files = Files.walk(sources(module))) {
            return files
                    .map(file -> sources(module).relativize(file).toString())
                    .filter(file -> file.endsWith(".java") && !file.endsWith("-info.java"))
                    .map(file -> file.replace(".java", "").replace('/', '.'))
                    .toList()
                    .stream();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Class<?> load(String name) {
        try {
            return Class.forName(name, false, PublicApiTest.class.getClassLoader());
        } catch (ClassNotFoundException e) {
            throw new AssertionError("no class " + name, e);
        }
    }

    private static boolean containsInternalType(Type type) {
        return CLASS_NAME
                .matcher(type.getTypeName())
                .results()
                .map(MatchResult::group)
                .anyMatch(name -> !FOREIGN_API.matcher(name).matches() && !PUBLIC_TYPES.contains(load(name)));
    }

    // --- methods

    /// The methods and constructors of the public types, without those that belong to the opaque type.
    private static Stream<Executable> methods() {
        return PUBLIC_TYPES.stream()
                .<Executable>flatMap(type ->
                        Stream.concat(Stream.of(type.getDeclaredMethods()), Stream.of(type.getDeclaredConstructors())))
                .filter(each -> isVisible(each.getModifiers()) && !each.isSynthetic())
                .filter(each -> !belongsTo(each, OPAQUE_TYPE));
    }

    private static boolean belongsTo(Executable method, Class<?> type) {
        return type.isAssignableFrom(method.getDeclaringClass())
                && Stream.of(type.getMethods())
                        .anyMatch(each -> each.getName().equals(method.getName())
                                && Objects.deepEquals(each.getParameterTypes(), method.getParameterTypes()));
    }

    private static Stream<Type> signature(Executable method) {
        Type result = method instanceof Method each ? each.getGenericReturnType() : void.class;
        return Stream.of(new Type[] {result}, method.getGenericParameterTypes(), method.getGenericExceptionTypes())
                .flatMap(Stream::of);
    }

    private static String name(Executable method) {
        return Stream.of(method.getParameterTypes())
                .map(Class::getSimpleName)
                .collect(Collectors.joining(
                        ", ", method.getDeclaringClass().getSimpleName() + "." + method.getName() + "(", ")"));
    }
}
