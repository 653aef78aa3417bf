package dev.rumor.simulation.planted;

/// Selects the bug that a [PatchedCore] has at the moment. It is public because the patched classes read it.
public final class BugSwitch {

    static final int NONE = -1;

    /// The index of the bug. Each [PatchedCore] loads its own copy of this class.
    public static int active = NONE;

    private BugSwitch() {}
}
