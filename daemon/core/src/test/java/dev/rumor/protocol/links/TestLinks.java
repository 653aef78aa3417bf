package dev.rumor.protocol.links;

/// Creates links for the tests of other packages.
public final class TestLinks {

    private TestLinks() {}

    public static Link connected(long id) {
        return new Link(id, false, 0);
    }
}
