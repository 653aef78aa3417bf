package dev.rumor.protocol.query;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.message.Message;
import dev.rumor.protocol.message.Message.Query;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class QueryRoutesTest {
    private static final Message.Content EMPTY = new Message.Content(new byte[0]);

    @Test
    void aMemberForwardsEachQueryOnceAndRemembersALimitedNumber() {
        List<List<Long>> receivers = new ArrayList<>();
        long[] now = {0};
        QueryRoutes routes =
                new QueryRoutes(() -> List.of(1L, 2L, 3L), (links, message) -> receivers.add(links), () -> now[0]);
        Query query = new Query(0, 1, 0, EMPTY);

        assertThat(routes.accept(2, query)).isTrue();
        assertThat(routes.accept(3, query)).isFalse();
        routes.forward(new Message.QueryAnswer(0, 1, new Origin("b", 1), EMPTY, ""));
        for (int id = 1; id <= QueryRoutes.MAX_QUERIES; id++) {
            assertThat(routes.accept(1, new Query(id, 0, 0, EMPTY))).isEqualTo(id < QueryRoutes.MAX_QUERIES);
        }
        now[0] = TimeUnit.SECONDS.toNanos(6);
        assertThat(routes.accept(1, new Query(-1, 0, 0, EMPTY))).isTrue();
        assertThat(receivers).containsExactly(List.of(1L, 3L), List.of(2L));
    }

    @Test
    void questionsAboutConsumersDoNotDisplaceOthers() {
        QueryRoutes routes = new QueryRoutes(List::of, (_, _) -> {}, () -> 0);
        for (int id = 0; id <= QueryRoutes.MAX_CONSUMER_QUERIES; id++) {
            Question.Topic topic = List.of(Question.Topic.HANDLING, Question.Topic.CONSUMERS, Question.Topic.JOBS)
                    .get(id % 3);
            assertThat(routes.accept(1, new Query(id, 0, topic.ordinal(), EMPTY)))
                    .isEqualTo(id < QueryRoutes.MAX_CONSUMER_QUERIES);
        }
        assertThat(routes.accept(1, new Query(-1, 0, 0, EMPTY))).isTrue();
    }
}
