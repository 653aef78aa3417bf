package dev.rumor.releases;

import java.util.StringJoiner;
import java.util.regex.Pattern;
import org.commonmark.node.AbstractVisitor;
import org.commonmark.node.Code;
import org.commonmark.node.FencedCodeBlock;
import org.commonmark.parser.Parser;
import org.jspecify.annotations.NullMarked;

/// Text in which a word is a name. Prose is left out, because many names are also ordinary words.
@NullMarked
record CodeText(String text) {

    /// The code spans and the code blocks.
    static CodeText ofMarkdown(String markdown) {
        StringJoiner code = new StringJoiner("\n");
        Parser.builder().build().parse(markdown).accept(new AbstractVisitor() {
            @Override
            public void visit(Code span) {
                code.add(span.getLiteral());
            }

            @Override
            public void visit(FencedCodeBlock block) {
                code.add(block.getLiteral());
            }
        });
        return new CodeText(code.toString());
    }

    boolean mentions(Name name) {
        return name.words().stream().allMatch(this::hasWord);
    }

    /// A hyphen joins words, so `--max-age` has the word `max-age`, but not `age`.
    boolean hasWord(String word) {
        String quoted = Pattern.quote(word);
        return Pattern.compile(quoted + "(?<!\\w-?" + quoted + ")(?!-?\\w)")
                .matcher(text)
                .find();
    }
}
