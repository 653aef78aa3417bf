package dev.rumor.simulation.swarm;

import dev.rumor.protocol.Settings;
import dev.rumor.simulation.Simulation;
import dev.rumor.simulation.SimulationOptions;
import dev.rumor.simulation.network.DelayModel;
import dev.rumor.simulation.network.NetworkConditions;
import dev.rumor.simulation.network.Zones;
import dev.rumor.simulation.script.Action;
import dev.rumor.simulation.script.Script;
import dev.rumor.simulation.script.Section;
import dev.rumor.simulation.script.Situation;
import dev.rumor.simulation.script.Values;
import dev.rumor.simulation.script.Verb;
import dev.rumor.simulation.time.Delay;
import java.time.Duration;

/// Creates the clusters that the settings of a script describe.
record Setup(Script script) {

    static final Duration LONG_FORGET_AFTER = Duration.ofHours(72);
    static final DelayModel REGIONS = DelayModel.regions(new long[][] {{1, 40, 90}, {40, 1, 120}, {90, 120, 1}});
    private static final Delay SHORT = Delay.constant(Duration.ofMillis(1));

    Simulation firstCluster() {
        Action disks = options(Verb.DISKS);
        Simulation simulation = create(new SimulationOptions(
                script.hosts(),
                script.seed(),
                !script.has(Verb.JOINING),
                !script.has(Verb.DATAGRAMS),
                network(),
                new SimulationOptions.Disks(
                        disks.option("sync").map(Values::delay).orElse(SHORT),
                        disks.option("read").map(Values::delay).orElse(Delay.NONE),
                        true),
                this::configure,
                Zones.NONE));
        script.all(Verb.TRANSIENT).forEach(each -> simulation.host(each.host(0)).makeTransient());
        return simulation;
    }

    /// The time limits of services and deployments assume a good network, and no delay of records on purpose.
    Simulation secondCluster(int size) {
        Delay delay = Delay.uniform(Duration.ZERO, Duration.ofMillis(1 + Math.floorMod(script.seed(), 19)));
        return create(SimulationOptions.of(size, script.seed())
                .withDiskHistory()
                .withNetwork(NetworkConditions.GOOD.withDelay(delay))
                .withDisks(delay, Delay.NONE)
                .withSettings(settings -> settings.withTree(tree())));
    }

    private Simulation create(SimulationOptions options) {
        Simulation simulation = new Simulation(options);
        if (script.has(Verb.SECURITY)) {
            simulation.useSecurity();
        }
        script.all(Verb.ZONE)
                .filter(each -> each.host(0) < options.hosts())
                .forEach(each -> simulation.host(each.host(0)).setZone(each.word(1)));
        return simulation;
    }

    /// Null if the seed alone decides the deployments.
    Situation situation() {
        return options(Verb.DEPLOYMENTS)
                .option("situation")
                .map(name -> Values.constant(Situation.values(), name))
                .orElse(null);
    }

    private Action options(Verb verb) {
        return script.find(verb).orElse(Action.of(Section.SETUP, verb));
    }

    Duration time(Verb verb, Duration otherwise) {
        return script.find(verb).map(each -> each.time(0)).orElse(otherwise);
    }

    private NetworkConditions network() {
        Action network = options(Verb.NETWORK);
        Delay delay = network.option("delay").map(Values::delay).orElse(SHORT);
        return new NetworkConditions(
                network.has("regions") ? REGIONS : DelayModel.everywhere(delay),
                network.number("bandwidth", 0),
                Double.parseDouble(network.option("loss").orElse("0")),
                NetworkConditions.GOOD.retransmission(),
                Double.parseDouble(network.option("duplication").orElse("0")),
                Double.parseDouble(network.option("resets").orElse("0")));
    }

    private Settings.Tree tree() {
        return script.find(Verb.TREE)
                .map(each -> new Settings.Tree(each.number(0), each.number(1)))
                .orElse(Settings.Tree.DEFAULT);
    }

    private Settings configure(Settings settings) {
        boolean isEphemeral = script.all(Verb.EPHEMERAL).anyMatch(each -> each.host(0) == Values.host(settings.name()));
        Settings.Gossip gossip = script.find(Verb.GOSSIP)
                .map(each -> new Settings.Gossip(each.time(0), each.number(1), !each.has("no-push")))
                .orElse(Settings.Gossip.DEFAULT);
        Settings.Retention retention = script.find(Verb.RETENTION)
                .map(each -> new Settings.Retention(
                        each.number(0),
                        each.number(1),
                        each.time(2),
                        Values.constant(Settings.WhenFull.values(), each.word(3))))
                .orElse(Settings.Retention.DEFAULT);
        return settings.withGossip(gossip)
                .withTree(tree())
                .withDeliveryBudget(time(Verb.DELIVERY_BUDGET, Duration.ZERO))
                .withForgetAfter(isEphemeral, time(Verb.FORGET_AFTER, LONG_FORGET_AFTER))
                .withRetention(retention);
    }
}
