package dev.rumor.releases;

import java.io.File;
import java.io.IOException;
import java.lang.reflect.Executable;
import java.lang.reflect.Member;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.jar.JarFile;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// Finds the public types of the Java libraries, and the signatures of their methods, constructors and constants.
@NullMarked
final class JavaNames {

    private static final Pattern OWN_TYPE = Pattern.compile("dev\\.rumor\\.[\\w.$]+");

    private JavaNames() {}

    static Set<String> of(Release release) throws IOException, ClassNotFoundException {
        List<Path> jars = new ArrayList<>(release.jars());
        jars.add(release.testcontainersJar());
        Set<String> names = new TreeSet<>();
        try (URLClassLoader loader = newLoader(jars)) {
            for (Path jar : jars) {
                for (String name : publicTypes(jar)) {
                    Class<?> type = Class.forName(name, false, loader);
                    if (isAccessible(type)) {
                        String line = "java " + type.getCanonicalName();
                        names.add(line);
                        members(type).forEach(member -> names.add(line + "." + member));
                    }
                }
            }
        }
        return names;
    }

    /// The class path of the tests comes last, and supplies Testcontainers.
    private static URLClassLoader newLoader(List<Path> jars) throws IOException {
        List<URL> urls = new ArrayList<>();
        Stream<Path> tests = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .map(Path::of);
        for (Path each : Stream.concat(jars.stream(), tests).toList()) {
            urls.add(each.toUri().toURL());
        }
        return new URLClassLoader(urls.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
    }

    private static List<String> publicTypes(Path jar) throws IOException {
        try (JarFile file = new JarFile(jar.toFile())) {
            return file.stream()
                    .map(entry -> entry.getName().replace('/', '.'))
                    .filter(name -> name.endsWith(".class"))
                    .map(name -> name.substring(0, name.lastIndexOf('.')))
                    .filter(JavaNames::isPublic)
                    .toList();
        }
    }

    private static boolean isPublic(String type) {
        return PublicApi.PUBLIC_TYPE.matcher(type).matches() || type.matches("dev\\.rumor\\.testcontainers\\.[\\w$]+");
    }

    private static boolean isAccessible(Class<?> type) {
        Class<?> outer = type.getEnclosingClass();
        return Modifier.isPublic(type.getModifiers()) && (outer == null || isAccessible(outer));
    }

    /// Omits the members whose signatures have internal types.
    private static Stream<String> members(Class<?> type) {
        Stream<String> methods = Stream.of(type.getMethods())
                .filter(each -> isOwn(each) && !each.getName().matches("equals|hashCode|toString"))
                .map(each -> each.getName() + parameters(each) + is(each, each.getGenericReturnType()) + thrown(each));
        Stream<String> constructors =
                Stream.of(type.getConstructors()).map(each -> "new" + parameters(each) + is(each, type) + thrown(each));
        Stream<String> fields = Stream.of(type.getFields())
                .filter(JavaNames::isOwn)
                .map(each -> each.getName() + is(each, each.getGenericType()));
        return Stream.of(methods, constructors, fields)
                .flatMap(each -> each)
                .filter(each -> OWN_TYPE.matcher(each).results().allMatch(used -> isPublic(used.group())))
                .map(each -> each.replaceAll("\\b([a-z]+\\.)+(?=[A-Z])", "").replace('$', '.'));
    }

    private static boolean isOwn(Member member) {
        return !member.isSynthetic() && member.getDeclaringClass().getName().startsWith("dev.rumor.");
    }

    private static String is(Member member, Type type) {
        return " is " + (Modifier.isStatic(member.getModifiers()) ? "static " : "") + type.getTypeName();
    }

    private static String parameters(Executable method) {
        return "(" + names(method.getGenericParameterTypes()) + ")";
    }

    private static String thrown(Executable method) {
        return method.getExceptionTypes().length == 0 ? "" : " throws " + names(method.getExceptionTypes());
    }

    private static String names(Type[] types) {
        return Stream.of(types).map(Type::getTypeName).collect(Collectors.joining(", "));
    }
}
