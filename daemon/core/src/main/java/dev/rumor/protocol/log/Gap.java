package dev.rumor.protocol.log;

/// Records that are missing in the log of an origin: those after `after`, up to and including `upTo`.
public record Gap(Position after, Position upTo) {

    public Gap {
        if (after.number() >= upTo.number()) {
            throw new IllegalArgumentException("not a gap: " + after + " to " + upTo);
        }
    }

    /// Whether the record with this number is missing.
    public boolean contains(long number) {
        return after.number() < number && number <= upTo.number();
    }

    @Override
    public String toString() {
        return after + ".." + upTo;
    }

    /// Whether the position is between the two ends. A node knows the hashes of the ends, but no others.
    public boolean hides(Position position) {
        return after.number() < position.number() && position.number() < upTo.number();
    }
}
