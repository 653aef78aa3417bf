package dev.rumor.simulation.script;

import static dev.rumor.simulation.script.Section.ALONE;
import static dev.rumor.simulation.script.Section.CONVERGED;
import static dev.rumor.simulation.script.Section.FAULTS;
import static dev.rumor.simulation.script.Section.OUTAGES;
import static dev.rumor.simulation.script.Section.REPAIRED;
import static dev.rumor.simulation.script.Section.SETUP;

import java.util.List;

/// The first word of a line in a [Script], with the [Syntax] of its arguments, the setting that it needs, and its
/// sections. An action that is impossible at its time, such as a write on a stopped host, does nothing.
public enum Verb {
    /// Decides the delays of messages and disks, and the random choices of the nodes.
    SEED("SEED", SETUP),
    HOSTS("N", SETUP),
    JOINING("", SETUP),
    DATAGRAMS("", SETUP),
    SECURITY("", SETUP),
    EPHEMERAL("HOST", SETUP),
    TRANSIENT("HOST", SETUP),
    ZONE("HOST WORD", SETUP),
    /// The interval and the fanout.
    GOSSIP("TIME N [no-push]", SETUP),
    /// The largest mesh, and the fanout.
    TREE("N N", SETUP),
    DELIVERY_BUDGET("TIME", SETUP),
    FORGET_AFTER("TIME", SETUP),
    /// The retained bytes, their maximum, and their age.
    RETENTION("N N TIME majority|refuse|trim", SETUP),
    NETWORK("[regions] [delay=DELAY] [bandwidth=N] [loss=SHARE] [duplication=SHARE] [resets=RATE]", SETUP),
    DISKS("[sync=DELAY] [read=DELAY]", SETUP),
    KEYS("", SETUP),
    MAX_KEYS("N", KEYS, SETUP),
    /// The versions of each key, and the bytes on disk and in memory.
    HISTORY("N N N", SETUP),
    /// The capacity and the maximum memory for keys, until the repair. Writers can ignore the capacity.
    SMALL("HOST N N [ignored]", SETUP),
    /// The repair kills the small members instead of stopping them.
    KILL_SMALL_AT_REPAIR("", SETUP),
    UPGRADES("", SETUP),
    INSTALL("HOST RELEASE", UPGRADES, SETUP),
    /// All hosts run release 0.3, and the checks of the detector still apply.
    ROLLOUTS("[users]", SETUP),
    /// The limit of a map without the setting `keys`.
    MAX_STAGED_KEYS("N", ROLLOUTS, SETUP),
    PROGRAM("HOST read|poll|watch|command none|ungated|unknown|maintenance [keys=STAGED_KEY,...]", ROLLOUTS, SETUP),
    /// Hosts crash after changes of their staged values, as the seed decides.
    STAGING_CRASHES("", ROLLOUTS, SETUP),
    /// The time between the starts of two joining hosts.
    START_INTERVAL("TIME", SETUP),
    /// A second cluster follows, in which the seed decides the faults of one host.
    SERVICES("", SETUP),
    /// A second cluster follows, in which the seed decides the deployments. They reach the given [Situation].
    DEPLOYMENTS("[situation=SITUATION]", SETUP),
    WAIT("TIME", FAULTS, REPAIRED, OUTAGES),
    /// The number of records, and the size of each.
    BROADCAST("HOST N N [all] [majority] [members=N]", FAULTS, OUTAGES),
    START("HOST", FAULTS, OUTAGES),
    /// After the first repair, a supervisor restarts each host that does not stay down.
    KILL("HOST [stay-down]", FAULTS, OUTAGES),
    POWER_OFF("HOST [stay-down]", FAULTS, OUTAGES),
    STOP("HOST [stay-down]", FAULTS, OUTAGES),
    /// Starts the hosts that stay down.
    START_ALL("", FAULTS, OUTAGES),
    PAUSE("HOST TIME", FAULTS, OUTAGES),
    LATE_LOOP("HOST DELAY", FAULTS, OUTAGES),
    /// Names all hosts, in the order of their places in the shape.
    PARTITION("halves|one|bridge|ring|one-way HOST,...", FAULTS, OUTAGES),
    HUB("HOST", FAULTS, OUTAGES),
    /// The first host of the second site, and the gateway.
    GATEWAY("HOST HOST", FAULTS, OUTAGES),
    /// The first host of the second site, and the ends of the tunnel.
    TUNNEL("HOST HOST HOST", FAULTS, OUTAGES),
    HEAL("", FAULTS, OUTAGES),
    BREAK_LINK("HOST HOST", FAULTS, OUTAGES),
    LOSE_MESSAGES("HOST SHARE [to=HOST]", FAULTS, OUTAGES),
    DIAL_ONLY("HOST", FAULTS, OUTAGES),
    /// Repairs the partition, the links and the event loops.
    REPAIR_NETWORK("", FAULTS, OUTAGES),
    STALL("HOST HOST TIME", FAULTS),
    /// Bytes per second; 0 removes the limit.
    BANDWIDTH("HOST HOST N", FAULTS),
    /// The dialler, the acceptor, and the index among their connections.
    RESET("HOST HOST N", FAULTS),
    CLOCK("HOST OFFSET", FAULTS),
    /// The disk, the writer, and the index among its runs on that disk.
    CORRUPT("HOST HOST N [even-last-copy]", FAULTS),
    FILL_DISK("HOST", FAULTS),
    FREE_DISK("HOST", FAULTS),
    SYNC_DELAY("HOST DELAY", FAULTS),
    /// Starts a stopped host with an empty disk.
    LOSE_DISK("HOST", FAULTS),
    SNAPSHOT("HOST", FAULTS),
    /// Starts a stopped host with its last snapshot, or with the state after a share of the writes to its disk.
    RESTORE("HOST [share=SHARE] [detected]", FAULTS),
    CLONE("HOST", FAULTS),
    LEAVE("HOST TIME", FAULTS),
    EVICT("HOST HOST [force]", FAULTS),
    UPGRADE("HOST RELEASE [held-at=RELEASE]", UPGRADES, FAULTS),
    REFUSE_COMMITS("HOST TIME", FAULTS),
    COMMIT_DELAY("HOST [delay=DELAY]", FAULTS),

    /// Readers read as the seed decides, watchers try to resume, and the readiness of each host is checked.
    POLL("", FAULTS),
    /// Asks about the acknowledged broadcast with this index.
    STATUS("HOST N", FAULTS),
    WRITE("HOST CHANGE,... [all] [message=WORD] [if-absent] [if-current]", KEYS, FAULTS),
    READ_HISTORY("HOST", KEYS, FAULTS),
    REVERT("HOST KEY", KEYS, FAULTS),
    /// A plain write of a key of the rollouts.
    OVERWRITE("HOST STAGED_CHANGE", ROLLOUTS, FAULTS),
    /// The watchers of the rollouts move, as the seed decides.
    MOVE_STAGED_WATCHERS("", ROLLOUTS, FAULTS),
    /// The time is the soak time. A deadline makes it a deployment.
    ROLLOUT(
            "HOST ID STAGED_CHANGE,... STAGE,... TIME [tolerate=N] [deadline=TIME] [untested] [approval]"
                    + " [reactions=REACTION,...]",
            ROLLOUTS,
            FAULTS,
            REPAIRED),
    APPROVE("HOST ID", ROLLOUTS, FAULTS, REPAIRED),
    ABORT("HOST ID", ROLLOUTS, FAULTS, REPAIRED),
    RESUME("HOST ID [tolerate=N]", ROLLOUTS, FAULTS, REPAIRED),
    PROMOTE("HOST ID", ROLLOUTS, FAULTS, REPAIRED),
    /// Waits until no rollout runs.
    SETTLE("", ROLLOUTS, REPAIRED),
    /// Moves one of the watchers to a host, or disconnects it.
    WATCH("0|1|2|3 [at=HOST]", KEYS, FAULTS, CONVERGED),
    RESTART_ALONE("HOST [after=TIME]", KEYS, ALONE),
    /// Sets the delay of the network, and waits until the checks of the detector apply.
    AWAIT_DETECTOR("DELAY", OUTAGES),
    /// Leaves only good and dead links, and checks the idle cluster and the routes of one writer.
    STEADY("[routes=HOST]", OUTAGES);

    final Syntax syntax;

    /// Null if the verb needs no setting.
    final Verb setting;

    final List<Section> sections;

    Verb(String arguments, Section... sections) {
        this(arguments, null, sections);
    }

    Verb(String arguments, Verb setting, Section... sections) {
        this.syntax = new Syntax(arguments);
        this.setting = setting;
        this.sections = List.of(sections);
    }

    @Override
    public String toString() {
        return Values.format(this);
    }
}
