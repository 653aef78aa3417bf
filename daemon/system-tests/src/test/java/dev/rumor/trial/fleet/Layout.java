package dev.rumor.trial.fleet;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;

/// The hosts of a cluster, and the order in which they join. Each layout has the daemons `h1` to `h5`, of which the
/// first two are the seeds.
enum Layout {

    /// With Consul, the first three hosts are the servers.
    FIVE_HOSTS("five hosts") {
        @Override
        void start(Cluster cluster, int fleetSize) throws IOException, InterruptedException {
            if (cluster.variant() == Variant.CONSUL) {
                cluster.daemons().subList(0, 3).forEach(each -> each.addOptions("-server", "-bootstrap-expect=3"));
            }
            startAll(cluster.daemons());
        }
    },

    /// All instances have checks, and one host is prepared for the faults of [SickHostRows].
    SICK_HOST("sick host") {
        @Override
        void start(Cluster cluster, int fleetSize) throws IOException, InterruptedException {
            Daemon sick = cluster.daemon(SickHost.NUMBER);
            new SmallDisk(sick).mount();
            SystemFaults.install(sick);
            cluster.applications.serve(cluster);
            startAll(cluster.daemons());
        }
    },

    /// Two hosts are in one zone, and three in the other.
    TWO_ZONES("two zones") {
        @Override
        void start(Cluster cluster, int fleetSize) throws IOException, InterruptedException {
            for (int k = 1; k <= Cluster.DAEMONS; k++) {
                cluster.daemon(k).addOptions("--tag=zone=" + (k <= FIRST_ZONE ? "a" : "b"));
                cluster.daemon(k).serveMetrics();
            }
            startAll(cluster.daemons());
        }
    },

    /// One rack holds the other members.
    QUARTER("a quarter of the fleet") {
        @Override
        void start(Cluster cluster, int fleetSize) throws IOException, InterruptedException {
            startWithOneRack(cluster, fleetSize / 4);
        }
    },

    /// One rack holds the other members.
    EIGHTH("an eighth of the fleet") {
        @Override
        void start(Cluster cluster, int fleetSize) throws IOException, InterruptedException {
            startWithOneRack(cluster, Math.ceilDiv(fleetSize, 8));
        }
    },

    /// Five racks hold the other members. The first rack has 25 % of all members. The second one and two daemons have
    /// 30 %. The last rack and `h1` have the oldest 9 %, and together with the third rack 30 %.
    FLEET("fleet") {
        @Override
        void start(Cluster cluster, int fleetSize) throws IOException, InterruptedException {
            int first = fleetSize / 4;
            int second = fleetSize * 3 / 10 - 2;
            int oldest = Math.max(1, fleetSize * 9 / 100 - 1);
            int third = fleetSize * 3 / 10 - 1 - oldest;
            int fourth = fleetSize - Cluster.DAEMONS - first - second - third - oldest;
            List<Rack> places = addRacks(cluster, first, second, third, fourth);
            places.addAll(0, addRacks(cluster, oldest));
            startAll(cluster.daemons().subList(0, 1));
            join(cluster, places.subList(0, OLDER_THAN_SECOND_SEED));
            startAll(cluster.daemons().subList(1, Cluster.DAEMONS));
            join(cluster, places.subList(OLDER_THAN_SECOND_SEED, places.size()));
            registerInTurn(cluster);
        }
    };

    static final int SMALLEST_FLEET = 20;

    /// The number of daemons in the first of [#TWO_ZONES].
    static final int FIRST_ZONE = 2;

    // Indexes in the racks of a fleet.
    static final int RACK_FOR_30_PERCENT = 2;
    static final int OLDEST_RACK = 4;

    /// The oldest members are near the root of the tree. One seed is among them, and the other is not.
    private static final int OLDER_THAN_SECOND_SEED = 10;

    /// Many joins at the same time need more CPU time than a small machine has.
    private static final int CONCURRENT_JOINS = 2;

    final String title;

    Layout(String title) {
        this.title = title;
    }

    abstract void start(Cluster cluster, int fleetSize) throws IOException, InterruptedException;

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    private static void startAll(List<Daemon> daemons) throws IOException, InterruptedException {
        for (Daemon each : daemons) {
            each.start();
        }
        for (Daemon each : daemons) {
            each.awaitAnswer();
        }
    }

    private static void startWithOneRack(Cluster cluster, int members) throws IOException, InterruptedException {
        List<Rack> places = addRacks(cluster, members - Cluster.DAEMONS);
        startAll(cluster.daemons());
        join(cluster, places);
        registerInTurn(cluster);
    }

    /// Returns the rack of each future member. The racks take turns, so that each has old and young members.
    private static List<Rack> addRacks(Cluster cluster, int... sizes) throws IOException, InterruptedException {
        List<Rack> racks = new ArrayList<>();
        for (int k = 0; k < sizes.length; k++) {
            racks.add(cluster.addRack());
            racks.getLast().start();
        }
        List<Rack> places = new ArrayList<>();
        for (int turn = 0; turn < IntStream.of(sizes).max().orElseThrow(); turn++) {
            for (int k = 0; k < sizes.length; k++) {
                if (turn < sizes[k]) {
                    places.add(racks.get(k));
                }
            }
        }
        return places;
    }

    /// Each registration causes work at every member, so the next one waits until all observers have listed it.
    private static void registerInTurn(Cluster cluster) throws IOException, InterruptedException {
        List<String> observers = new ArrayList<>(Host.membersOf(cluster.daemons()));
        for (Rack rack : cluster.racks()) {
            for (String member : rack.members()) {
                rack.serve(member);
                observers.add(member);
                if (!Timing.await(() -> cluster.views.allList(observers, member))) {
                    throw new IOException("not all members list the new instance of " + member);
                }
            }
        }
    }

    private static void join(Cluster cluster, List<Rack> places) throws IOException, InterruptedException {
        for (List<Rack> racks :
                places.stream().gather(Gatherers.windowFixed(CONCURRENT_JOINS)).toList()) {
            List<String> members = new ArrayList<>();
            for (Rack rack : racks) {
                members.add(rack.addMember());
            }
            for (int k = 0; k < racks.size(); k++) {
                racks.get(k).awaitActive(members.get(k));
            }
            cluster.awaitFreeCores(); // an active member of a mesh has not completed its handshakes yet
        }
    }
}
