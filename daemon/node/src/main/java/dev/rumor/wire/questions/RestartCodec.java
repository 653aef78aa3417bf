package dev.rumor.wire.questions;

import dev.rumor.client.ServiceLimits;
import dev.rumor.client.wire.Labels;
import dev.rumor.proto.entries.v1.RestartsValue;
import dev.rumor.proto.peer.v2.RestartsQuery;
import dev.rumor.wire.frame.FieldLimits;
import dev.rumor.wire.frame.ProtobufCodec;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/// Converts `RestartsQuery` of questions.proto, and `RestartsValue`, which is both its answer and the entry of a
/// member. Invalid content has an empty result.
@NullMarked
public final class RestartCodec {
    /// A job can keep a turn while it waits for the next one.
    private static final int MAX_TURNS = 2 * JobCodec.MAX_JOBS;

    private static final FieldLimits LIMITS = new FieldLimits(RestartsQuery.getDescriptor())
            .with(RestartsQuery.getDescriptor(), RestartsQuery.HOSTS_FIELD_NUMBER, ConsumerCodec.MAX_HOSTS)
            .with(RestartsValue.getDescriptor(), RestartsValue.TURNS_FIELD_NUMBER, MAX_TURNS)
            .with(RestartsValue.getDescriptor(), RestartsValue.HEALTHY_FIELD_NUMBER, ServiceLimits.MAX_INSTANCES)
            .with(RestartsValue.Turn.getDescriptor(), RestartsValue.Turn.INSTANCES_FIELD_NUMBER, Turn.MAX_INSTANCES);

    /// @param hosts the members that answer; empty for all
    public record Inquiry(Set<String> hosts, String service, boolean skips) {}

    /// @param healthy the ids of instances
    public record Value(List<Turn> turns, List<String> healthy) {}

    private RestartCodec() {}

    /// Too many hosts are left out, so that all members answer.
    public static byte[] encode(Inquiry inquiry) {
        return RestartsQuery.newBuilder()
                .addAllHosts(inquiry.hosts().size() <= ConsumerCodec.MAX_HOSTS ? inquiry.hosts() : List.of())
                .setService(inquiry.service())
                .setSkip(inquiry.skips())
                .build()
                .toByteArray();
    }

    public static Optional<Inquiry> decodeInquiry(byte[] content) {
        return ProtobufCodec.tryParse(
                content,
                LIMITS,
                RestartsQuery.getDefaultInstance(),
                query -> new Inquiry(Set.copyOf(query.getHostsList()), query.getService(), query.getSkip()));
    }

    public static byte[] encode(Value value) {
        RestartsValue.Builder all = RestartsValue.newBuilder().addAllHealthy(value.healthy());
        for (Turn each : value.turns()) {
            all.addTurnsBuilder()
                    .setJob(each.job())
                    .setName(each.name())
                    .setRestarts(each.restarts())
                    .setService(each.service())
                    .setChange(each.change())
                    .addAllInstances(each.instances())
                    .setPhase(each.phase().label())
                    .setTicket(each.ticket())
                    .setDrainMs(each.drain().toMillis());
        }
        return all.build().toByteArray();
    }

    public static Optional<Value> decodeValue(byte[] content) {
        return ProtobufCodec.tryParse(
                content,
                LIMITS,
                RestartsValue.getDefaultInstance(),
                value -> new Value(
                        value.getTurnsList().stream().map(RestartCodec::turn).toList(),
                        List.copyOf(value.getHealthyList())));
    }

    private static Turn turn(RestartsValue.Turn turn) {
        return new Turn(
                turn.getJob(),
                turn.getName(),
                turn.getRestarts(),
                turn.getService(),
                turn.getChange(),
                List.copyOf(turn.getInstancesList()),
                Labels.parse(turn.getPhase(), Turn.Phase.RESTARTING),
                turn.getTicket(),
                Duration.ofMillis(turn.hasDrainMs() ? turn.getDrainMs() : Long.MAX_VALUE));
    }
}
