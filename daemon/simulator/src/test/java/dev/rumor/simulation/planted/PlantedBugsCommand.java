package dev.rumor.simulation.planted;

import dev.rumor.simulation.swarm.Swarm;
import java.io.IOException;
import java.nio.file.Path;

/// The command `daemon/simulator/src/test/swarm --planted`. It prints a seed that finds each bug: the recorded one,
/// or else the first.
public final class PlantedBugsCommand {

    private static final int MAX_SEEDS = 2_000;
    private static final int MAX_MESSAGE_LENGTH = 90;

    private PlantedBugsCommand() {}

    /// @param args optionally a text that the descriptions of the bugs must contain
    public static void main(String[] args) throws IOException {
        String filter = args.length == 0 ? "" : args[0];
        Path daemon = Path.of("daemon");
        boolean foundAll = true;
        System.out.println("| Bug | Found by seed | Message |\n|---|---|---|");
        for (PlantedBug bug : PlantedBug.all()) {
            if (bug.description().contains(filter)) {
                foundAll &= search(bug, daemon);
            }
        }
        System.exit(foundAll ? 0 : 1);
    }

    private static boolean search(PlantedBug bug, Path daemon) throws IOException {
        PatchedCore core = new PatchedCore(bug, daemon);
        long seed = bug.seed();
        String violation = findViolation(bug, core, seed);
        for (long next = 1; violation == null && next <= MAX_SEEDS; next++) {
            seed = next;
            violation = findViolation(bug, core, seed);
        }
        String message = String.valueOf(violation);
        System.out.printf(
                "| %s | %s | %s |%n",
                bug.description(),
                violation == null ? "none" : seed,
                message.length() > MAX_MESSAGE_LENGTH ? message.substring(0, MAX_MESSAGE_LENGTH) + " ..." : message);
        return violation != null;
    }

    /// A seed that also fails without the bug does not count.
    private static String findViolation(PlantedBug bug, PatchedCore core, long seed) {
        String violation = core.findViolation(seed);
        return violation != null && Swarm.findViolation(seed, bug.needsRollouts(), bug.scenario()) == null
                ? violation
                : null;
    }
}
