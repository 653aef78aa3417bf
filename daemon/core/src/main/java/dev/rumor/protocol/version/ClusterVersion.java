package dev.rumor.protocol.version;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The release whose records, messages and files the members may use. Releases that differ only in their third
/// number have the same formats.
///
/// A member states the highest version that it allows in the software of its entry, which is stored and signed:
/// `0.8.0`, or `0.8.0 (held at 0.7)`.
public record ClusterVersion(int major, int minor) implements Comparable<ClusterVersion> {

    /// Adds temporary consumers and jobs, and entries of consumers and jobs that outlast their member. Has the
    /// directory format 7.
    public static final ClusterVersion V0_7 = new ClusterVersion(0, 7);

    /// Has the directory format 8.
    public static final ClusterVersion V0_8 = new ClusterVersion(0, 8);

    /// The lowest version that this release can use. A new node begins here.
    public static final ClusterVersion LOWEST = V0_7;

    /// The version of the first release with this protocol, which calls itself 0.1.0. A hello message without a
    /// version means this one. A new node of release 0.7 sends such a message, and then follows its peer.
    public static final ClusterVersion FIRST = new ClusterVersion(0, 2);

    private static final String NUMBERS = "(\\d{1,4})\\.(\\d{1,4})";
    private static final Pattern VERSION = Pattern.compile(NUMBERS);
    private static final Pattern HELD = Pattern.compile("\\(held at " + NUMBERS + "\\)");

    /// @throws IllegalArgumentException with a sentence for the user
    public static ClusterVersion parse(String text) {
        Matcher matcher = VERSION.matcher(text);
        if (!matcher.matches()) {
            throw new IllegalArgumentException("a cluster version has two numbers, such as " + LOWEST);
        }
        return of(matcher);
    }

    private static ClusterVersion of(Matcher matcher) {
        return new ClusterVersion(Integer.parseInt(matcher.group(1)), Integer.parseInt(matcher.group(2)));
    }

    /// The highest version that this software supports. It can be below [#LOWEST].
    public static ClusterVersion supportedBy(String software) {
        Matcher matcher = VERSION.matcher(software);
        return matcher.lookingAt() ? of(matcher).max(FIRST) : FIRST;
    }

    /// The highest version that a member with this software allows.
    public static ClusterVersion allowedBy(String software) {
        ClusterVersion supported = supportedBy(software);
        Matcher held = HELD.matcher(software);
        return held.find() && of(held).isBefore(supported) ? of(held).max(FIRST) : supported;
    }

    /// The software of a member that allows at most this version.
    public String asLimitOf(String software) {
        return isBefore(supportedBy(software)) ? software + " (held at " + this + ")" : software;
    }

    public boolean isBefore(ClusterVersion other) {
        return compareTo(other) < 0;
    }

    public ClusterVersion max(ClusterVersion other) {
        return isBefore(other) ? other : this;
    }

    @Override
    public int compareTo(ClusterVersion other) {
        return major != other.major ? Integer.compare(major, other.major) : Integer.compare(minor, other.minor);
    }

    @Override
    public String toString() {
        return major + "." + minor;
    }
}
