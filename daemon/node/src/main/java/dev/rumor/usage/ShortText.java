package dev.rumor.usage;

/// Cuts the texts of clients without dividing a character.
public final class ShortText {

    private ShortText() {}

    public static String first(String text, int characters) {
        return fits(text, characters) ? text : text.substring(0, text.offsetByCodePoints(0, characters));
    }

    public static String last(String text, int characters) {
        return fits(text, characters) ? text : text.substring(text.offsetByCodePoints(text.length(), -characters));
    }

    private static boolean fits(String text, int characters) {
        return text.codePointCount(0, text.length()) <= characters;
    }
}
