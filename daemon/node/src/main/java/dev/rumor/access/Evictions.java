package dev.rumor.access;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.MILLISECONDS;

import dev.rumor.protocol.Status.MemberStatus;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.query.MemberQueries;
import dev.rumor.protocol.query.Question;
import dev.rumor.security.KnownClients;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// Asks the members whether they have accepted an eviction. With security, each of them decides for itself. Runs on the
/// node's event loop.
public final class Evictions {

    private static final byte[] REMOVED = {1};
    private static final byte[] LISTED = {0};

    /// In a tree, the question can arrive before the removal.
    private static final long DELAY_MILLIS = 1_500;

    private final MemberQueries queries;
    private final ScheduledExecutorService loop;
    private final Supplier<KnownClients> clients;

    Evictions(MemberQueries queries, ScheduledExecutorService loop, Supplier<KnownClients> clients) {
        this.queries = queries;
        this.loop = loop;
        this.clients = clients;
        queries.serve(Question.Topic.EVICTION, this::answer);
    }

    /// The value of [Details#ADMINS] for this member.
    public String statedAdmins() {
        return StatedAdmins.of(clients.get().adminsInFile());
    }

    private void answer(byte[] question, Consumer<byte[]> reply) {
        String origin = new String(question, UTF_8);
        if (isListed(origin)) {
            loop.schedule(() -> reply.accept(isListed(origin) ? LISTED : REMOVED), DELAY_MILLIS, MILLISECONDS);
        } else {
            reply.accept(REMOVED);
        }
    }

    private boolean isListed(String origin) {
        return queries.members().stream()
                .anyMatch(each -> each.member().origin().toString().equals(origin));
    }

    /// Call this method when this node has evicted the origin.
    ///
    /// @param admin the key of the admin token that has signed it, if any
    /// @param done receives whether all members will remove the origin
    public void confirm(String origin, Optional<String> admin, Consumer<Boolean> done) {
        // The node sends the removal after it has completed the request.
        loop.execute(() -> queries.ask(new Confirmation(origin, admin, done)));
    }

    private final class Confirmation implements Question {
        private final String origin;
        private final Optional<String> admin;
        private final Consumer<Boolean> done;
        private final int majority = queries.members().size() / 2 + 1;
        private final Set<String> removed = new HashSet<>();

        Confirmation(String origin, Optional<String> admin, Consumer<Boolean> done) {
            this.origin = origin;
            this.admin = admin;
            this.done = done;
        }

        @Override
        public Topic topic() {
            return Topic.EVICTION;
        }

        @Override
        public byte[] content() {
            return origin.getBytes(UTF_8);
        }

        /// The other members follow a majority.
        @Override
        public void answered(Origin member, byte[] answer, long roundTripNanos) {
            if (Arrays.equals(answer, REMOVED) && removed.add(member.name()) && removed.size() == majority) {
                done.accept(true);
            }
        }

        @Override
        public void ended() {
            if (removed.size() < majority) {
                done.accept(admin.filter(this::willHaveMajority).isPresent());
            }
        }

        /// A member that cannot answer counts if it knows the admin. All other members must have confirmed.
        private boolean willHaveMajority(String key) {
            int accepting = removed.size();
            for (MemberStatus each : queries.members()) {
                if (removed.contains(each.member().name())) {
                    continue;
                } else if (MemberQueries.canAnswer(each)) {
                    return false;
                }
                accepting += StatedAdmins.includes(each.member(), key, clients.get()) ? 1 : 0;
            }
            return accepting >= majority;
        }
    }
}
