package dev.rumor.client.cli.formats;

import dev.rumor.client.cli.formats.ImportDialect.Rule;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// The meaning of unquoted text in the versions of YAML. It matters only in a list, where JSON needs a type.
@NullMarked
final class YamlScalars {

    private static final int MAX_NUMBER_LENGTH = 100;

    private record Form(Pattern pattern, Function<String, Object> meaning) {
        Form(String pattern, Function<String, Object> meaning) {
            this(Pattern.compile(pattern), meaning);
        }
    }

    /// Without `y` and `n`, which the common libraries read as text.
    private static final List<Form> VERSION_1_1 = List.of(
            new Form("[tT]rue|TRUE|[yY]es|YES|[oO]n|ON", text -> true),
            new Form("[fF]alse|FALSE|[nN]o|NO|[oO]ff|OFF", text -> false),
            new Form("[-+]?0b[01][01_]*", text -> new BigInteger(text.replace("0b", ""), 2)),
            new Form("[-+]?0[0-7_]+", text -> new BigInteger(text, 8)),
            new Form("[-+]?0x\\p{XDigit}[\\p{XDigit}_]*", text -> new BigInteger(text.replace("0x", ""), 16)),
            new Form("[-+]?(0|[1-9][0-9_]*|([0-9][0-9_]*\\.|\\.[0-9])[0-9_]*([eE][-+][0-9]{1,9})?)", BigDecimal::new),
            new Form("[-+]?[1-9][0-9_]*(:[0-5]?[0-9])+(\\.[0-9_]*)?", YamlScalars::base60));

    private static final List<Form> VERSION_1_2 = List.of(
            new Form("[tT]rue|TRUE|[fF]alse|FALSE", Boolean::valueOf),
            new Form("0o[0-7]+", text -> new BigInteger(text.substring(2), 8)),
            new Form("0x\\p{XDigit}+", text -> new BigInteger(text.substring(2), 16)),
            new Form("[-+]?(\\.[0-9]+|[0-9]+(\\.[0-9]*)?)([eE][-+]?[0-9]{1,9})?", BigDecimal::new));

    private YamlScalars() {}

    /// Returns the boolean or number in JSON, or nothing for text.
    static Optional<String> literal(DocumentNode.Scalar scalar, ImportDialect dialect) {
        Optional<String> older = read(scalar.text(), VERSION_1_1);
        Optional<String> newer = read(scalar.text(), VERSION_1_2);
        if (older.isPresent() || newer.isPresent()) {
            dialect.dependsOn(Rule.YAML_LISTS, scalar.line());
        }
        return dialect.is(Rule.YAML_LISTS, "1.1") ? older : newer.filter(each -> dialect.is(Rule.YAML_LISTS, "1.2"));
    }

    private static Optional<String> read(String text, List<Form> forms) {
        return forms.stream()
                .filter(each -> text.length() <= MAX_NUMBER_LENGTH
                        && each.pattern().matcher(text).matches())
                .findFirst()
                .map(each -> each.meaning().apply(text.replace("_", "")).toString());
    }

    private static BigDecimal base60(String text) {
        BigDecimal size = Stream.of(text.split(":"))
                .map(BigDecimal::new)
                .reduce(
                        BigDecimal.ZERO,
                        (sum, digit) -> sum.multiply(BigDecimal.valueOf(60)).add(digit.abs()));
        return text.startsWith("-") ? size.negate() : size;
    }
}
