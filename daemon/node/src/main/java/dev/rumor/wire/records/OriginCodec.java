package dev.rumor.wire.records;

import dev.rumor.protocol.log.Origin;
import dev.rumor.wire.frame.MalformedException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Decodes the text of origins, for example `web-1~0k3f9x`.
public final class OriginCodec {

    private static final Pattern FORMAT = Pattern.compile("([A-Za-z0-9._-]{1,64})~([0-9a-z]{6})");

    private OriginCodec() {}

    /// Decodes the result of [Origin#toString].
    ///
    /// @throws MalformedException if the text is not an origin; the message is for users
    public static Origin decode(String text) throws MalformedException {
        Matcher parts = FORMAT.matcher(text);
        if (parts.matches() && Origin.isName(parts.group(1))) {
            long tag = Long.parseLong(parts.group(2), Character.MAX_RADIX);
            if (tag <= Origin.MAX_TAG) {
                return new Origin(parts.group(1), (int) tag);
            }
        }
        throw new MalformedException(
                "an origin is the name of a node, a tilde and six digits, not " + MalformedException.quote(text));
    }
}
