package dev.rumor.protocol;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaModifier.FINAL;
import static com.tngtech.archunit.core.domain.JavaModifier.STATIC;
import static com.tngtech.archunit.core.domain.JavaModifier.SYNCHRONIZED;
import static com.tngtech.archunit.core.domain.JavaModifier.SYNTHETIC;
import static com.tngtech.archunit.core.domain.JavaModifier.VOLATILE;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.fields;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.methods;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.lang.ArchRule;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/// The rules for modules that must do the same on every JVM. They use no clock, thread, lock, logger, socket or
/// file, no random numbers of their own, and no collection whose order differs between JVMs. Everything that is
/// not listed here is forbidden.
public final class PurityRules {

    private static final String PACKAGES = "java\\.lang(\\.runtime)?|java\\.util(\\.(function|random|regex|stream))?";

    /// Allowed classes of other packages.
    private static final Set<String> CLASSES = Set.of(
            "java.time.Duration",
            "java.lang.invoke.MethodHandles",
            "org.jspecify.annotations.NullMarked",
            "org.jspecify.annotations.Nullable");

    /// Forbidden classes of the allowed packages.
    private static final Pattern IMPURE =
            Pattern.compile("java\\.lang\\.(.*Thread.*|System\\$.*|ScopedValue|Runtime|Process.*)"
                    + "|java\\.util\\.(Hash(Map|Set|table)|WeakHashMap|IdentityHashMap|UUID|Random"
                    + "|SplittableRandom|Timer.*|Date|.*Calendar|Scanner|Properties|ServiceLoader"
                    + "|random\\.RandomGeneratorFactory)(\\$.*)?");

    private PurityRules() {}

    /// @param packages a pattern of the packages of this module, and those of Rumor that it uses
    /// @param otherClasses more classes of the JDK that this module can use
    public static List<ArchRule> of(String packages, Set<String> otherClasses) {
        Pattern allPackages = Pattern.compile(packages + "|" + PACKAGES);
        return List.of(
                classes()
                        .should()
                        .onlyDependOnClassesThat(describe(
                                "are allowed",
                                type -> isAllowed(type, allPackages)
                                        || otherClasses.contains(
                                                type.getBaseComponentType().getName())))
                        .because("all input of the protocol is in its events"),
                never("java\\.lang\\.System#(?!arraycopy$).*", "the host provides the time and the settings"),
                never("java\\.lang\\.(Object|Enum)#(wait|notify.*|hashCode)", "identity hashes differ in each JVM"),
                never("java\\.util\\.(Map|Set)#(of|ofEntries|copyOf)", "their order differs in each JVM"),
                never(
                        ".*\\.Collectors#(to(Unmodifiable|Concurrent)?(Set|Map)|(group|partition)ingBy.*)",
                        "their order differs in each JVM"),
                never(".*#(parallel.*|unordered|forEachOrdered)", "there is one thread and one order"),
                never(
                        "java\\.lang\\.Math#(random|a?(sin|cos|tan)2?|(sin|cos|tan)h|expm?1?|log(10|1p)?|pow|cbrt"
                                + "|hypot)",
                        "only StrictMath has the same results in each JVM"),
                never(
                        "java\\.util\\.(Collections#shuffle|random\\.RandomGenerator#(of|getDefault))",
                        "the host provides the random numbers"),
                methods().should().notHaveModifier(SYNCHRONIZED).because("there is one thread"),
                fields().should().notHaveModifier(VOLATILE).because("there is one thread"),
                fields().that()
                        .haveModifier(STATIC)
                        .and()
                        .doNotHaveModifier(SYNTHETIC)
                        .should()
                        .haveModifier(FINAL)
                        .andShould()
                        .haveRawType(not(describe("mutable", PurityRules::isMutable)))
                        .because("two nodes in one JVM share no state"));
    }

    private static boolean isAllowed(JavaClass type, Pattern packages) {
        JavaClass base = type.getBaseComponentType();
        boolean isKnown = packages.matcher(base.getPackageName()).matches();
        return base.isPrimitive()
                || CLASSES.contains(base.getName())
                || isKnown && !IMPURE.matcher(base.getName()).matches();
    }

    private static boolean isMutable(JavaClass type) {
        return type.isArray() || type.isAssignableTo(Collection.class) || type.isAssignableTo(Map.class);
    }

    /// @param member a pattern of `owner#name`
    private static ArchRule never(String member, String reason) {
        Pattern pattern = Pattern.compile(member);
        return noClasses()
                .should()
                .accessTargetWhere(describe(
                        "it is " + member,
                        access -> pattern.matcher(access.getTarget().getOwner().getName() + "#"
                                        + access.getTarget().getName())
                                .matches()))
                .because(reason);
    }
}
