package dev.rumor.doctor;

import dev.rumor.client.DoctorReport;
import dev.rumor.client.Finding;
import dev.rumor.client.protocol.DoctorMapper;
import dev.rumor.protocol.KnownMembers;
import dev.rumor.protocol.Signatures;
import dev.rumor.protocol.Status.MemberStatus;
import dev.rumor.protocol.Status.Reachability;
import dev.rumor.protocol.cluster.Member;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.message.Message;
import dev.rumor.protocol.message.Message.DoctorAnswer;
import dev.rumor.protocol.message.Message.DoctorQuery;
import dev.rumor.protocol.message.Message.Overdue;
import dev.rumor.protocol.message.Message.StatedFinding;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Collects the answers for one report. A second round follows if an answer is missing, because a link can have
/// failed, or if the answers name overdue records that the first query has not asked for.
final class Examination {

    private static final Duration FIRST_ROUND = Duration.ofSeconds(2);
    private static final SecureRandom RANDOM = new SecureRandom();

    private record Round(DoctorQuery query, long startNanos, Set<String> awaited) {}

    private final Doctor.Host host;
    private final Consumer<DoctorQuery> ask;
    private final Consumer<DoctorReport> done;
    private final long startNanos = System.nanoTime();
    private final long startMillis = System.currentTimeMillis();
    private final Map<Origin, Long> overdue = new HashMap<>();
    private final List<Round> rounds = new ArrayList<>();
    private final Map<String, List<Finding>> answers = new TreeMap<>();
    private final ClockComparison clocks = new ClockComparison();
    private @Nullable Future<?> timer;

    /// @param ask sends a query to the peers and to this node
    Examination(Doctor.Host host, List<Overdue> known, Consumer<DoctorQuery> ask, Consumer<DoctorReport> done) {
        this.host = host;
        this.ask = ask;
        this.done = done;
        known.forEach(each -> overdue.put(each.origin(), each.upTo()));
    }

    void start() {
        startRound(false, FIRST_ROUND);
    }

    /// @param end counts from the start of the examination
    private void startRound(boolean hasLostAnswers, Duration end) {
        Set<String> awaited = new TreeSet<>(Set.of(host.node().settings().name()));
        boolean floods = hasLostAnswers;
        for (MemberStatus each : host.node().status().members()) {
            if (ClusterFindings.canAnswer(each)) {
                awaited.add(each.member().name());
                floods |= each.reachability() == Reachability.INDIRECT;
            }
        }
        DoctorQuery query = new DoctorQuery(RANDOM.nextLong(), floods ? Message.Relayed.MAX_HOPS : 0, sampleOverdue());
        rounds.add(new Round(query, System.nanoTime(), awaited));
        timer = host.loop()
                .schedule(this::endRound, startNanos + end.toNanos() - System.nanoTime(), TimeUnit.NANOSECONDS);
        ask.accept(query);
    }

    private List<Overdue> sampleOverdue() {
        List<Overdue> all = new ArrayList<>();
        overdue.forEach((origin, upTo) -> all.add(new Overdue(origin, upTo)));
        Collections.shuffle(all);
        return all.stream().limit(DoctorQuery.MAX_OVERDUE).toList();
    }

    void add(DoctorAnswer answer) {
        String name = answer.member().name();
        Round round = rounds.stream()
                .filter(each -> each.query.id() == answer.id())
                .findAny()
                .orElse(null);
        if (round == null || !isAuthentic(answer, round.query)) {
            return;
        }
        round.awaited.remove(name);
        // The member has read its clock between the query and now (Cristian, 1989).
        long error = (System.nanoTime() - round.startNanos) / 2_000_000;
        long middle = startMillis + (round.startNanos - startNanos) / 1_000_000 + error;
        clocks.add(name, answer.wallMillis() - middle, error);
        if (round == rounds.getLast() || !answers.containsKey(name)) {
            answers.put(
                    name, answer.findings().stream().map(Examination::finding).toList());
        }
        if (answer.overdue() > 0) {
            overdue.merge(answer.member(), answer.overdue(), Math::max);
        }
        if (rounds.getLast().awaited.isEmpty()) {
            endRound();
        }
    }

    private static Finding finding(StatedFinding stated) {
        return new Finding(
                DoctorMapper.severity(stated.severity()),
                stated.kind(),
                stated.member(),
                stated.message(),
                stated.remedy());
    }

    private boolean isAuthentic(DoctorAnswer answer, DoctorQuery query) {
        KnownMembers members = host.node().knownMembers().orElseThrow();
        Optional<Member> member = members.named(answer.member().name());
        boolean isOwn = answer.member().equals(members.self());
        Signatures signatures = host.signatures();
        if (!isOwn && member.isEmpty()) {
            return false;
        }
        return signatures == null
                || signatures.isSigned(
                        answer.statement(host.node().settings().cluster(), query),
                        answer.signature(),
                        isOwn ? signatures.key() : member.orElseThrow().proof().key());
    }

    private void endRound() {
        if (timer != null) {
            timer.cancel(false);
        }
        Round round = rounds.getLast();
        boolean hasAskedForAll = overdue.entrySet().stream()
                .allMatch(each -> round.query.overdue().contains(new Overdue(each.getKey(), each.getValue())));
        if (rounds.size() == 1 && !(round.awaited.isEmpty() && hasAskedForAll)) {
            if (!hasAskedForAll) {
                answers.clear(); // they do not show whether their members lag
            }
            startRound(!round.awaited.isEmpty(), DoctorMapper.MAX_WAIT);
        } else {
            done.accept(new ClusterFindings(host.state().get(), answers).report(clocks));
        }
    }
}
