package dev.rumor.keys.schema;

import com.networknt.schema.Error;
import com.networknt.schema.i18n.DefaultMessageSource;
import java.util.AbstractList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Counts the errors of a schema, and keeps only those that a refusal can show.
///
/// Keywords such as `anyOf` collect errors in a list of their own, which they clear for each branch. This class fills
/// that list. The result of a validation depends only on whether that list is empty, and whether this one has grown.
final class FirstErrors extends AbstractList<Error> {
    private static final int SHOWN = 3;

    /// Always follows [#SHOWN] other errors.
    private static final Error OMITTED = Error.builder().message("omitted").build();

    private final List<Error> kept;
    private int count;

    FirstErrors(List<Error> kept) {
        this.kept = kept;
    }

    @Override
    public boolean add(Error error) {
        if (count++ < SHOWN) {
            kept.add(shorten(error));
        } else if (kept.isEmpty()) {
            kept.add(OMITTED);
        }
        return true;
    }

    @Override
    public Error get(int index) {
        return index < kept.size() ? kept.get(index) : OMITTED;
    }

    @Override
    public int size() {
        return count;
    }

    String describe() {
        return kept.stream()
                .map(error ->
                        InvalidValueException.place(error.getInstanceLocation().toString()) + error.getMessage())
                .distinct()
                .collect(Collectors.joining("; "));
    }

    /// An error can hold copies of the whole schema and value. Its message is built later, because valid values cause
    /// errors in branches too.
    private static Error shorten(Error error) {
        if (error.getArguments() == null) {
            return error;
        }
        String key = error.getMessageKey();
        Object[] arguments = Stream.of(error.getArguments())
                .map(each -> each instanceof String text
                        ? InvalidValueException.shorten(text, InvalidValueException.MAX_CHARACTERS)
                        : each)
                .toArray();
        return Error.builder()
                .instanceLocation(error.getInstanceLocation())
                .messageSupplier(() -> DefaultMessageSource.getInstance().getMessage(key, Locale.ROOT, arguments))
                .build();
    }
}
