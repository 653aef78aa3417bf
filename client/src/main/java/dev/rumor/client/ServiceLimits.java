package dev.rumor.client;

import dev.rumor.client.text.Quantity;
import java.net.URI;
import java.net.URISyntaxException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/// The limits of services, checks and member tags. Each method returns its argument, or throws an
/// [IllegalArgumentException] with a sentence for the user. Lengths count characters.
@NullMarked
public final class ServiceLimits {

    public static final int MAX_NAME = 128;
    public static final int MAX_ID = 256;
    public static final int MAX_TAGS = 1024;
    public static final int MAX_TAG = 16_384;

    /// Of all tags of an instance together. go-micro describes each method of a service in a tag.
    public static final int MAX_ALL_TAGS = 131_072;

    /// Of metadata, of member tags, and of the headers of a check.
    public static final int MAX_PAIRS = 64;

    public static final int MAX_VALUE = 512;

    /// Of all metadata of an instance together, and likewise of headers, of a request body and of a script.
    public static final int MAX_TOTAL = 16_384;

    /// Of one instance, and of the member itself.
    public static final int MAX_CHECKS = 16;

    public static final int MAX_TAGGED_ADDRESSES = 16;

    /// Of one member.
    public static final int MAX_INSTANCES = 16_384;

    public static final Duration MIN_INTERVAL = Duration.ofMillis(100);
    public static final Duration MAX_DURATION = Duration.ofDays(365);

    /// Leaves room for the prefix and the suffix of a default id.
    static final int MAX_CHECK_ID = MAX_ID + 32;

    static final int MAX_URL = 2048;
    private static final int MAX_ARGUMENTS = 256;

    private static final Pattern NAME = Pattern.compile("[\\w.:-]{1," + MAX_NAME + "}");
    private static final Pattern HOST = Pattern.compile("[\\w.-]{1,253}");
    private static final Pattern HEADER = Pattern.compile("[\\w!#$%&'*+.^`|~-]{1," + MAX_NAME + "}");

    /// Go accepts any host in brackets, and Fabio writes its IPv4 address so.
    private static final Pattern NEEDLESS_BRACKETS =
            Pattern.compile("^(\\w+://(?:[^/?#]*@)?|)\\[(" + HOST + ")](?=[:/?#]|$)");

    /// Resolvers accept one to four decimal, octal or hexadecimal numbers as an IPv4 address.
    private static final Pattern IPV4_WILDCARD = Pattern.compile("(0[xX])?0+(\\.(0[xX])?0+){0,3}\\.?");

    /// Of the valid IPv6 addresses, matches `::` and the mapped form of `0.0.0.0`, with any scope.
    private static final Pattern IPV6_WILDCARD =
            Pattern.compile("(?i)([0:.]+|[0:]+:ffff:(0+:0+|0+\\.[0.]+)|(0+:){5}ffff:[0:]+)(%.*)?");

    private ServiceLimits() {}

    public static String serviceName(String name) {
        return name("the name of a service", name);
    }

    /// The notes of a check, or the reason for maintenance.
    public static String notes(String notes) {
        return text("the notes or the reason", notes, MAX_VALUE);
    }

    /// Cuts the notes of a check to their limit. They are only a description, so they must not stop a registration.
    public static String shortNotes(String notes) {
        if (notes.length() <= MAX_VALUE) {
            return notes(notes);
        }
        int end = MAX_VALUE - "...".length();
        return notes(notes.substring(0, Character.isLowSurrogate(notes.charAt(end)) ? end - 1 : end) + "...");
    }

    /// Parses member tags of the form `NAME=VALUE`. A name alone has an empty value.
    public static Map<String, String> memberTags(List<String> tags) {
        Map<String, String> parsed = new TreeMap<>();
        for (String tag : tags) {
            String[] parts = tag.split("=", 2);
            String name = name("the name of a member tag", parts[0]);
            String value = line("the value of a member tag", parts.length == 2 ? parts[1] : "", MAX_VALUE);
            require(parsed.put(name, value) == null, "the member tag '" + name + "' is given twice");
        }
        return pairs("member tags", parsed);
    }

    static String name(String subject, String name) {
        require(NAME.matcher(name).matches(), subject + " must be 1 to " + MAX_NAME + " of A-Z a-z 0-9 . _ : -");
        return name;
    }

    /// Uses plain loops, because each member validates all texts of each entry that it receives.
    static String text(String subject, String text, int max) {
        if (text.length() > max) {
            atMost("characters in " + subject, text.length(), max);
        }
        int index = 0;
        while (index < text.length()) {
            int each = text.codePointAt(index);
            if (each >= Character.MIN_SURROGATE && each <= Character.MAX_SURROGATE) {
                throw new IllegalArgumentException(subject + " must be valid Unicode");
            }
            index += Character.charCount(each);
        }
        return text;
    }

    static String line(String subject, String text, int max) {
        for (int k = 0; k < text.length(); k++) {
            if (Character.isISOControl(text.charAt(k))) {
                throw new IllegalArgumentException(subject + " must not contain control characters");
            }
        }
        return text(subject, text, max);
    }

    /// Removes the brackets of an IPv6 address.
    static String host(String subject, String host) {
        if (HOST.matcher(host).matches()) {
            return host;
        }
        String bare = host.startsWith("[") && host.endsWith("]") ? host.substring(1, host.length() - 1) : host;
        String problem = subject + " must be an IP address or a host name, without a port";
        require(bare.matches("[\\w:.%]{2,64}"), problem);
        uri("//[" + bare + "]", problem);
        return bare;
    }

    /// @param host a result of [#host]
    static boolean isWildcard(String host) {
        return (host.contains(":") ? IPV6_WILDCARD : IPV4_WILDCARD)
                .matcher(host)
                .matches();
    }

    /// Removes needless brackets from a URL or an address, so that Java and older members can read it.
    static String target(String subject, String text) {
        return NEEDLESS_BRACKETS.matcher(line(subject, text, MAX_URL)).replaceFirst("$1$2");
    }

    /// The messages do not repeat the URL, which can contain a secret.
    static String url(String text) {
        String url = target("the URL of a check", text);
        String problem = "the URL of a check must have the form http://HOST[:PORT]/PATH or https://HOST[:PORT]/PATH";
        URI uri = uri(url, problem);
        require("http".equalsIgnoreCase(uri.getScheme()) || "https".equalsIgnoreCase(uri.getScheme()), problem);
        require(uri.getRawAuthority() != null, problem);
        return url;
    }

    private static URI uri(String text, String problem) {
        try {
            return new URI(text);
        } catch (URISyntaxException e) {
            throw new IllegalArgumentException(problem, e);
        }
    }

    static List<String> tags(List<String> tags) {
        atMost("tags", tags.size(), MAX_TAGS);
        int total = 0;
        for (String tag : tags) {
            total += line("a tag", tag, MAX_TAG).length();
        }
        atMost("characters in all tags", total, MAX_ALL_TAGS);
        return PackedTexts.copyOf(tags);
    }

    static Map<String, TaggedAddress> taggedAddresses(Map<String, TaggedAddress> addresses) {
        atMost("tagged addresses", addresses.size(), MAX_TAGGED_ADDRESSES);
        addresses.keySet().forEach(name -> line("the name of a tagged address", name, MAX_NAME));
        return addresses;
    }

    /// An argument can have several lines, as the text after `sh -c` often has.
    static List<String> arguments(List<String> args) {
        require(!args.isEmpty() && !args.get(0).isBlank(), "the first argument of a script must name a program");
        atMost("arguments of a script", args.size(), MAX_ARGUMENTS);
        String all = text("the arguments of a script", String.join(" ", args), MAX_TOTAL);
        require(all.indexOf(0) < 0, "the arguments of a script must not contain the character NUL");
        return PackedTexts.copyOf(args);
    }

    static Map<String, String> pairs(String subject, Map<String, String> pairs) {
        atMost("entries in the " + subject, pairs.size(), MAX_PAIRS);
        int total = 0;
        for (Map.Entry<String, String> pair : pairs.entrySet()) {
            total += name("a name in the " + subject, pair.getKey()).length();
            total += text("a value in the " + subject, pair.getValue(), MAX_VALUE)
                    .length();
        }
        atMost("characters in the " + subject, total, MAX_TOTAL);
        return PackedTexts.copyOf(pairs);
    }

    static Map<String, List<String>> headers(Map<String, List<String>> headers) {
        atMost("headers", headers.size(), MAX_PAIRS);
        Map<String, List<String>> copy = new TreeMap<>();
        int total = 0;
        for (Map.Entry<String, List<String>> header : headers.entrySet()) {
            require(HEADER.matcher(header.getKey()).matches(), "a header of the check has an invalid name");
            for (String value : header.getValue()) {
                total += header.getKey().length()
                        + line("a header", value, MAX_TOTAL).length();
            }
            copy.put(header.getKey(), PackedTexts.copyOf(header.getValue()));
        }
        atMost("characters in all headers", total, MAX_TOTAL);
        return copy.isEmpty() ? Map.of() : Collections.unmodifiableMap(copy);
    }

    static int unsignedShort(String subject, int value, int min) {
        require(value >= min && value <= 65_535, subject + " must be between " + min + " and 65535, but is " + value);
        return value;
    }

    /// Rounds down to milliseconds, which is the precision of all formats.
    static Duration duration(String subject, Duration value, Duration min) {
        if (value.compareTo(min) < 0 || value.compareTo(MAX_DURATION) > 0) {
            throw new IllegalArgumentException(
                    subject + " must be between " + Quantity.format(min) + " and " + Quantity.format(MAX_DURATION));
        }
        return Duration.ofMillis(value.toMillis());
    }

    static void atMost(String things, int count, int max) {
        if (count > max) {
            throw new IllegalArgumentException("too many " + things + ": " + count + ", but the limit is " + max);
        }
    }

    static void require(boolean condition, String problem) {
        if (!condition) {
            throw new IllegalArgumentException(problem);
        }
    }
}
