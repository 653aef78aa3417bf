package dev.rumor.keys.schema;

import com.networknt.schema.SchemaException;
import com.networknt.schema.regex.RegularExpression;
import com.networknt.schema.regex.RegularExpressions;
import dev.rumor.api.RegexLimits;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/// A regular expression of a schema. Ten characters can need 100 kB when they are compiled, so a schema keeps only
/// the text, and all schemas share one cache.
record SchemaRegex(String regex) implements RegularExpression {
    private static final RegexLimits LIMITS = new RegexLimits(4_096, 20_000, 4_096);
    private static final CompiledCache<Predicate<CharSequence>> CACHE = new CompiledCache<>(ValueSyntax.MAX_MEMORY);
    private static final Pattern ESCAPE = Pattern.compile("\\\\(?:u(\\p{XDigit}{4})|.)");
    private static final Pattern UNICODE_CLASS = Pattern.compile("\\\\[pP]");

    private static final long FIXED_BYTES = 1_000;
    private static final long CHARACTER_BYTES = 40;
    private static final long UNICODE_CLASS_BYTES = 12_000;

    /// A match keeps the positions of each group for each instruction.
    private static final long GROUP_BYTES = 16;

    /// Includes the state that a match with up to [#FEW_GROUPS] leaves for the next one.
    private static final long INSTRUCTION_BYTES = 200;

    private static final int FEW_GROUPS = 4;

    /// The library logs each exception but its own, with names from the value.
    @Override
    public boolean matches(String text) {
        try {
            return compile().test(new CpuBudget.MeteredText(text));
        } catch (InvalidValueException e) {
            throw new SchemaException(e);
        }
    }

    /// Throws a [SchemaException] or an [InvalidValueException] if the expression is invalid or exceeds a limit.
    Predicate<CharSequence> compile() {
        Predicate<CharSequence> cached = CACHE.get(regex);
        if (cached != null) {
            return cached;
        }
        CpuBudget.check();
        MemoryBudget memory = new MemoryBudget("the pattern '" + InvalidValueException.shorten(regex, 100) + "'");
        memory.add(FIXED_BYTES + CHARACTER_BYTES * regex.length());
        memory.add(UNICODE_CLASS_BYTES * UNICODE_CLASS.matcher(regex).results().count());
        var program = LIMITS.program(translate(), this::invalid);
        memory.add(INSTRUCTION_BYTES * program.programSize());
        long kept = memory.bytes();
        memory.add(GROUP_BYTES * program.groupCount() * program.programSize());
        Predicate<CharSequence> compiled = text -> {
            boolean isFound = program.matcher(text).find();
            if (program.groupCount() > FEW_GROUPS) {
                program.reset();
            }
            return isFound;
        };
        CACHE.put(regex, compiled, kept);
        return compiled;
    }

    private String translate() {
        return ESCAPE.matcher(RegularExpressions.replaceLongformCharacterProperties(regex))
                .replaceAll(escape -> escape.group(1) == null ? "$0" : "\\\\x{$1}");
    }

    private SchemaException invalid(String problem) {
        return new SchemaException(
                "the pattern '" + regex + "' " + problem + " (RE2 has no lookaround and no backreferences)");
    }
}
