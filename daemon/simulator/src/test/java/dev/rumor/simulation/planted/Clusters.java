package dev.rumor.simulation.planted;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// The clusters in which a planted bug is common: random ones, or those of a scenario file.
///
/// @param without the value of `swarm --without`, or empty
/// @param scenario the name of a file in `resources/planted` without its extension, or empty
record Clusters(String without, String scenario) {

    static final Clusters ANY = without("");
    static final Clusters ROLLOUTS = without("unstaged");

    /// Those of `swarm --leases`.
    static final Clusters LEASES = without("all but leases");

    static Clusters without(String features) {
        return new Clusters(features, "");
    }

    static Clusters scenario(String name) {
        return new Clusters("", name);
    }

    /// Returns the text of the scenario file, or an empty string for random clusters.
    String script(Path daemon) {
        try {
            return scenario.isEmpty()
                    ? ""
                    : Files.readString(daemon.resolve("simulator/src/test/resources/planted", scenario + ".scenario"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
