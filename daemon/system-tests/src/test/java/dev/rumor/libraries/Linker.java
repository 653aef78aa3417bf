package dev.rumor.libraries;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.constantpool.MemberRefEntry;
import java.lang.classfile.constantpool.PoolEntry;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.jspecify.annotations.NullMarked;

/// Resolves the references of a jar in a class path. The JVM resolves a reference only at its first use, so a running
/// program does not show a missing method in code that it does not reach.
@NullMarked
final class Linker implements AutoCloseable {

    private final URLClassLoader loader;
    private final Map<String, Optional<ClassModel>> classes = new HashMap<>();

    Linker(List<Path> classPath) throws IOException {
        URL[] urls = new URL[classPath.size()];
        for (int i = 0; i < urls.length; i++) {
            urls[i] = classPath.get(i).toUri().toURL();
        }
        loader = new URLClassLoader(urls, ClassLoader.getPlatformClassLoader());
    }

    /// The classes, methods and fields that the jar uses and that the class path lacks.
    Set<String> unresolved(Path jar) throws IOException {
        Set<String> missing = new TreeSet<>();
        try (ZipFile zip = new ZipFile(jar.toFile())) {
            for (ZipEntry file : Collections.list(zip.entries())) {
                if (file.getName().endsWith(".class")) {
                    ClassModel user =
                            ClassFile.of().parse(zip.getInputStream(file).readAllBytes());
                    for (PoolEntry reference : user.constantPool()) {
                        if (!resolves(reference)) {
                            missing.add(describe(reference));
                        }
                    }
                }
            }
        }
        return missing;
    }

    private boolean resolves(PoolEntry reference) {
        return switch (reference) {
            case ClassEntry type -> isOfJava(type) || find(type).isPresent();
            case MemberRefEntry member -> isOfJava(member.owner()) || has(member.owner(), member);
            default -> true;
        };
    }

    private static String describe(PoolEntry reference) {
        return reference instanceof MemberRefEntry member
                ? member.owner().asInternalName() + "." + member.name() + member.type()
                : ((ClassEntry) reference).asInternalName();
    }

    /// Arrays and the methods of `MethodHandle` have no declaration in a class file.
    private static boolean isOfJava(ClassEntry type) {
        return type.asInternalName().startsWith("[") || type.asInternalName().startsWith("java/");
    }

    private boolean has(ClassEntry owner, MemberRefEntry member) {
        return find(owner)
                .filter(type -> declares(type, member)
                        || !member.name().equalsString("<init>")
                                && Stream.concat(type.superclass().stream(), type.interfaces().stream())
                                        .anyMatch(parent -> has(parent, member)))
                .isPresent();
    }

    private static boolean declares(ClassModel type, MemberRefEntry member) {
        String name = member.name().stringValue();
        String descriptor = member.type().stringValue();
        return type.methods().stream()
                        .anyMatch(each -> each.methodName().equalsString(name)
                                && each.methodType().equalsString(descriptor))
                || type.fields().stream()
                        .anyMatch(each -> each.fieldName().equalsString(name)
                                && each.fieldType().equalsString(descriptor));
    }

    private Optional<ClassModel> find(ClassEntry type) {
        return classes.computeIfAbsent(type.asInternalName(), name -> {
            try (InputStream in = loader.getResourceAsStream(name + ".class")) {
                return in == null
                        ? Optional.empty()
                        : Optional.of(ClassFile.of().parse(in.readAllBytes()));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    @Override
    public void close() throws IOException {
        loader.close();
    }
}
