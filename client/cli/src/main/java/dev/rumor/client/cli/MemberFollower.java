package dev.rumor.client.cli;

import static dev.rumor.client.internal.ClientAccess.ACCESS;

import dev.rumor.client.ErrorCode;
import dev.rumor.client.Health;
import dev.rumor.client.Member;
import dev.rumor.client.RumorClient;
import dev.rumor.client.RumorException;
import dev.rumor.client.cli.common.NodeOptions;
import dev.rumor.client.cli.common.Stdio;
import dev.rumor.client.json.JsonFormat;
import dev.rumor.client.text.TerminalText;
import dev.rumor.client.text.Timestamps;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/// Asks a node for its members each second, and prints the changes.
@NullMarked
final class MemberFollower {

    private static final Duration INTERVAL = Duration.ofSeconds(1);

    /// A daemon that has just started sees all others as absent, so it gets this many intervals to connect.
    private static final int INTERVALS_TO_CONNECT = 5;

    /// @param event `joined`, `active`, `absent`, `back` or `left`
    record Change(String event, Member member) {}

    private final NodeOptions node;
    private final boolean json;
    private final Stdio stdio;
    private List<Member> known;
    private boolean isDisconnected;

    MemberFollower(List<Member> members, NodeOptions node, boolean json, Stdio stdio) {
        this.known = members;
        this.node = node;
        this.json = json;
        this.stdio = stdio;
    }

    /// Ends only with an exception.
    void run() throws InterruptedException {
        if (json) {
            known.forEach(each -> print(new Change("member", each)));
        }
        stdio.out().flush();
        boolean wasRefused = false;
        while (true) {
            try (RumorClient client = ACCESS.pinConnection(node.connect())) {
                awaitCluster(client);
                wasRefused = false;
                follow(client);
            } catch (RumorException e) {
                // A daemon opens its port before it writes its local token, so one refusal is not final.
                boolean isRefused =
                        e.kind() == RumorException.Kind.FAILED && !e.code().isRetrySafe();
                if (isRefused && (wasRefused || !isDisconnected && e.code() != ErrorCode.DENIED)) {
                    throw e;
                } else if (!isDisconnected) {
                    stdio.printError(e.getMessage() + "; trying again");
                }
                wasRefused = isRefused;
                isDisconnected = true;
            }
            Thread.sleep(INTERVAL.toMillis());
        }
    }

    /// A daemon that has lost its data knows no other member yet, but these have not left.
    private void awaitCluster(RumorClient client) throws InterruptedException {
        for (int intervals = 0; isDisconnected; intervals++) {
            Health health = client.status().health();
            boolean isAlone = health.outOfContact().isPresent();
            if (health.synchronised() && (!isAlone || intervals >= INTERVALS_TO_CONNECT)) {
                isDisconnected = false;
                stdio.printError("continuing");
            } else {
                Thread.sleep(INTERVAL.toMillis());
            }
        }
    }

    private void follow(RumorClient client) throws InterruptedException {
        while (true) {
            List<Member> current = client.members();
            changes(known, current).forEach(this::print);
            known = current;
            stdio.out().flush();
            Thread.sleep(INTERVAL.toMillis());
        }
    }

    static List<Change> changes(List<Member> before, List<Member> after) {
        Map<String, Member> remaining = new TreeMap<>();
        before.forEach(each -> remaining.put(each.name(), each));
        List<Change> changes = new ArrayList<>();
        for (Member each : after) {
            Member old = remaining.remove(each.name());
            if (old == null) {
                changes.add(new Change("joined", each));
            }
            if (isActive(each) && (old == null || !isActive(old))) {
                changes.add(new Change("active", each));
            }
            if (isAbsent(each) != (old != null && isAbsent(old))) {
                changes.add(new Change(isAbsent(each) ? "absent" : "back", each));
            }
        }
        remaining.values().forEach(each -> changes.add(new Change("left", each)));
        return changes;
    }

    private static boolean isActive(Member member) {
        return member.state().equals("active");
    }

    private static boolean isAbsent(Member member) {
        return member.reachability().equals("absent");
    }

    private void print(Change change) {
        Instant now = Instant.now();
        String name = TerminalText.escape(change.member().name());
        stdio.out()
                .println(
                        json
                                ? JsonFormat.memberEvent(change.event(), now, change.member())
                                : Timestamps.format(now) + "  " + name + "  " + change.event());
    }
}
