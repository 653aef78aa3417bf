package dev.rumor.simulation.planted;

import java.util.List;

/// Bugs that let other hosts use a failed instance of a sick one.
final class ServiceBugs {

    static final List<PlantedBug> ALL = List.of(
            new PlantedBug(
                    "services: a member does not announce a result that it cannot store",
                    1,
                    "protocol/health/HealthAnnouncer.java",
                    "if (isStored && from > now) {",
                    "if (from > now) {",
                    Clusters.scenario("sick-host")),
            new PlantedBug(
                    "services: a member returns with the results from before its absence",
                    5,
                    "protocol/health/ReceivedNotices.java",
                    "returning.add(member);",
                    "returning.remove(member);",
                    Clusters.scenario("sick-host")));

    private ServiceBugs() {}
}
