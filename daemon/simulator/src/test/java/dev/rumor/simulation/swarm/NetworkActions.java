package dev.rumor.simulation.swarm;

import dev.rumor.simulation.SimulatedHost;
import dev.rumor.simulation.Simulation;
import dev.rumor.simulation.network.Partition;
import dev.rumor.simulation.network.SimulatedConnection;
import dev.rumor.simulation.script.Action;
import dev.rumor.simulation.script.Player;
import dev.rumor.simulation.script.Values;
import dev.rumor.simulation.script.Verb;
import dev.rumor.simulation.time.Delay;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;

/// Performs the actions that block, lose or delay messages.
final class NetworkActions {

    private final Simulation simulation;
    private final Player player;
    private final Set<SimulatedHost> late = new HashSet<>();
    private boolean isComplete = true;

    NetworkActions(Simulation simulation, Player player) {
        this.simulation = simulation;
        this.player = player;
        onPartition(Verb.PARTITION, NetworkActions::shape);
        onPartition(Verb.HUB, action -> Partition.hub(action.host(0)));
        onPartition(Verb.GATEWAY, action -> Partition.sites(action.host(0)).withGateway(action.host(1)));
        onPartition(Verb.TUNNEL, action -> Partition.sites(action.host(0)).withLink(action.host(1), action.host(2)));
        onMissingLinks(Verb.BREAK_LINK, action -> simulation.breakLink(host(action, 0), host(action, 1)));
        onMissingLinks(Verb.DIAL_ONLY, action -> simulation.allowOnlyDialling(host(action, 0)));
        player.on(Verb.LOSE_MESSAGES, this::loseMessages);
        player.on(Verb.HEAL, _ -> simulation.healPartition());
        player.on(Verb.REPAIR_NETWORK, _ -> repair());
        player.on(Verb.STALL, action -> simulation.stall(host(action, 0), host(action, 1), action.time(2)));
        player.on(
                Verb.BANDWIDTH,
                action -> simulation.limitBandwidth(host(action, 0), host(action, 1), action.number(2)));
        player.on(
                Verb.RESET,
                action -> connections(simulation, action.host(0), action.host(1)).stream()
                        .skip(action.number(2))
                        .findFirst()
                        .ifPresent(SimulatedConnection::reset));
        player.on(Verb.LATE_LOOP, action -> {
            late.add(host(action, 0));
            host(action, 0).setLoopDelay(action.delay(1));
        });
    }

    private SimulatedHost host(Action action, int index) {
        return simulation.host(action.host(index));
    }

    private void onMissingLinks(Verb verb, Consumer<Action> handler) {
        player.on(verb, handler.andThen(_ -> isComplete = false));
    }

    private void onPartition(Verb verb, Function<Action, Partition> partition) {
        onMissingLinks(verb, action -> simulation.partition(partition.apply(action), action.toString()));
    }

    private static Partition shape(Action action) {
        List<Integer> hosts = action.list(1).stream().map(Values::host).toList();
        return Values.constant(Partition.Shape.values(), action.word(0))
                .create(IntStream.range(0, hosts.size()).map(hosts::indexOf).toArray());
    }

    private void loseMessages(Action action) {
        double share = Double.parseDouble(action.word(1));
        Optional<SimulatedHost> receiver = action.option("to").map(Values::host).map(simulation::host);
        isComplete &= receiver.isEmpty() && share < 1;
        receiver.ifPresentOrElse(
                to -> simulation.loseMessages(host(action, 0), to, share),
                () -> simulation.loseMessages(host(action, 0), share));
    }

    static List<SimulatedConnection> connections(Simulation simulation, int dialler, int acceptor) {
        return simulation.network().connections().stream()
                .filter(each ->
                        each.dialler().number() == dialler && each.acceptor().number() == acceptor)
                .toList();
    }

    /// Whether no link has been removed since the last repair.
    boolean isComplete() {
        return isComplete;
    }

    /// Leaves only links that are good or dead, and processes that run or are down.
    void makeConstant() {
        simulation.endPartialLoss();
        simulation.hosts().stream().filter(late::remove).forEach(host -> host.setLoopDelay(Delay.NONE));
    }

    void repair() {
        makeConstant();
        isComplete = true;
        simulation.repairLinks();
        simulation.healPartition();
    }
}
