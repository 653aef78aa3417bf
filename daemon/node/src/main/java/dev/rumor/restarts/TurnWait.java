package dev.rumor.restarts;

import dev.rumor.client.consumers.Pacing;
import dev.rumor.client.shared.ReaderText;
import dev.rumor.restarts.TurnRule.Host;
import dev.rumor.restarts.TurnRule.Verdict;
import dev.rumor.wire.questions.Turn;
import dev.rumor.wire.questions.Turn.Phase;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// One job in the queue for a turn, until the other hosts have agreed.
final class TurnWait {
    /// The time in which the entries of jobs that got the same change arrive, and the longest pause after a refusal.
    private static final long PAUSE_NANOS = Duration.ofMillis(750).toNanos();

    /// A member with a faulty disk leaves an outdated entry. So if nothing has moved for this time, the jobs that are
    /// not next also ask: all together once in this time.
    private static final long PROBE_NANOS = Duration.ofSeconds(5).toNanos();

    /// The rule takes time for each instance, so the jobs of a large service apply it less often.
    private static final long LOOK_NANOS_PER_INSTANCE = Duration.ofMillis(1).toNanos();

    /// After this time, a wait for failed turns is a finding.
    private static final Duration FAILED_TIME = Duration.ofSeconds(10);

    /// The usual limit for the command `reload`.
    private static final Duration RELOAD_TIME = Duration.ofSeconds(30);

    private final RestartHost node;
    private final Supplier<List<Host>> view;

    /// The hosts that have become absent after they may have run `reload` for this change. The cluster removes some of
    /// them after a minute, together with their entries.
    private final Map<String, Host> lost = new HashMap<>();

    private Turn wanted;
    private Pacing pacing;
    private boolean isClaiming;
    private @Nullable Verdict granted;
    private @Nullable Verdict last;
    private List<String> silent = List.of();
    private long lastNanos;
    private long askNanos;
    private long movedNanos;

    /// A holder repeats its failed change, and its turn is not kept during that time.
    private boolean hasFailedHolder;

    /// @param view the hosts, with the current turns of this one, but without the claim of this job
    TurnWait(RestartHost node, Supplier<List<Host>> view, Turn wanted, Pacing pacing) {
        this.node = node;
        this.view = view;
        this.wanted = wanted;
        this.pacing = pacing;
        lastNanos = node.nanos();
        movedNanos = lastNanos;
        askNanos = lastNanos + PAUSE_NANOS;
    }

    Turn wanted() {
        return wanted;
    }

    /// Whether the answers of this host must count the job as restarting.
    boolean isClaiming() {
        return isClaiming;
    }

    /// The job keeps its place in the queue. Its claim cannot change, because other hosts may have counted it.
    void update(Turn newest, Pacing settings) {
        if (!isClaiming) {
            if (!newest.change().equals(wanted.change())) {
                lost.clear();
                noteMove();
                askNanos = movedNanos + PAUSE_NANOS;
            }
            wanted = newest;
            pacing = settings;
        }
    }

    /// Returns the verdict as soon as the job has its turn.
    ///
    /// @param mayClaim false while another job of this host restarts the same instance
    Optional<Verdict> proceed(boolean mayClaim) {
        long now = node.nanos();
        if (isClaiming) {
            lastNanos = now;
        } else if (last == null || now - lastNanos >= last.instances() * LOOK_NANOS_PER_INSTANCE) {
            Verdict verdict = TurnRule.decide(node.name(), wanted, pacing, hosts().values());
            noteHolders(verdict);
            boolean probes = now - movedNanos >= PROBE_NANOS
                    && node.random() * PROBE_NANOS * verdict.instances() < now - lastNanos;
            if (mayClaim && now - askNanos >= 0 && (verdict.isNext() || probes)) {
                isClaiming = true;
                node.ask(wanted.service(), this::answered);
            }
            lastNanos = now;
        }
        return Optional.ofNullable(granted).filter(_ -> mayClaim);
    }

    private Map<String, Host> hosts() {
        Map<String, Host> hosts = new TreeMap<>();
        for (Host each : view.get()) {
            hosts.put(each.name(), each);
            if (!each.isAbsent()) {
                lost.remove(each.name());
            } else if (each.turns().stream().anyMatch(this::isSpentOnChange)) {
                lost.put(each.name(), each);
            }
        }
        lost.keySet().removeIf(name -> !hosts.containsKey(name) && node.isEvicted(name));
        hosts.putAll(lost);
        return hosts;
    }

    private boolean isSpentOnChange(Turn turn) {
        return turn.isHeld() && turn.phase() != Phase.DRAINING && turn.change().equals(wanted.change());
    }

    private void answered(Map<String, Optional<Host>> answers) {
        Map<String, Host> hosts = hosts();
        List<String> unanswered = new ArrayList<>();
        answers.forEach((name, answer) -> {
            hosts.put(name, answer.orElseGet(() -> asRestarting(name, hosts.get(name))));
            if (answer.isEmpty()) {
                unanswered.add(name);
            }
        });
        silent = unanswered.stream().sorted().toList();
        Verdict verdict = TurnRule.decide(node.name(), wanted, pacing, hosts.values());
        if (verdict.isAllowed()) {
            granted = verdict;
        } else {
            isClaiming = false;
            askNanos = node.nanos() + (long) (node.random() * PAUSE_NANOS);
        }
    }

    /// A silent host can have taken a turn that its entry lacks.
    private Host asRestarting(String name, @Nullable Host known) {
        List<String> ids = Optional.ofNullable(known).stream()
                .flatMap(host -> Stream.concat(
                        host.healthy().stream(), host.turns().stream().flatMap(turn -> turn.instances().stream())))
                .distinct()
                .toList();
        Turn any = new Turn(
                0, "", "", wanted.service(), "", ids.isEmpty() ? List.of("") : ids, Phase.RESTARTING, 0, Duration.ZERO);
        return new Host(name, false, Set.of(), List.of(any));
    }

    private void noteMove() {
        movedNanos = node.nanos();
        hasFailedHolder = false;
        silent = List.of();
    }

    private void noteHolders(Verdict verdict) {
        if (last != null && !last.holders().equals(verdict.holders())) {
            noteMove();
        }
        hasFailedHolder |= !verdict.failed().isEmpty() && verdict.failed().equals(verdict.holders());
        last = verdict;
    }

    String describe() {
        List<String> parts = new ArrayList<>();
        if (last != null && !last.holders().isEmpty()) {
            parts.add("held by " + ReaderText.abridge(last.holders()));
        }
        if (last != null && !last.starting().isEmpty()) {
            parts.add("the only other instances are starting on " + ReaderText.abridge(last.starting()));
        }
        if (!silent.isEmpty()) {
            parts.add("no answer from " + ReaderText.abridge(silent));
        }
        return "waiting for its turn" + (parts.isEmpty() ? "" : ": " + String.join("; ", parts));
    }

    /// For how long no turn has begun or ended, if this is longer than a restart may take. Only the first job in the
    /// queue reports this, so that a large service has one finding.
    Optional<Duration> standstill() {
        Duration time = Duration.ofNanos(node.nanos() - movedNanos);
        Duration limit =
                hasFailedHolder ? FAILED_TIME : pacing.drain().plus(RELOAD_TIME).plus(pacing.confirmTimeout());
        return Optional.of(time).filter(_ -> last != null && last.isFirst() && time.compareTo(limit) >= 0);
    }
}
