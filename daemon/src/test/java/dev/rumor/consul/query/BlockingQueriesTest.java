package dev.rumor.consul.query;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.api.Principal;
import dev.rumor.client.security.Rights;
import dev.rumor.consul.index.ContentVersion;
import dev.rumor.consul.index.IndexKind;
import dev.rumor.consul.index.Indexes;
import dev.rumor.http.ApiRequest;
import dev.rumor.http.ApiResponse;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http.EmptyHttpHeaders;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

class BlockingQueriesTest {

    private record Client(Rights rights, boolean isOnThisHost, String address) implements Principal {}

    private final EmbeddedChannel loop = new EmbeddedChannel();
    private final Indexes indexes = new Indexes(Optional.empty(), false, LoggerFactory.getLogger("rumor"));
    private final BlockingQueries queries = new BlockingQueries(loop.eventLoop(), indexes);
    private CompletableFuture<Boolean> change = new CompletableFuture<>();
    private long index = 7;
    private int reads;

    private CompletableFuture<?> block(Rights rights) {
        ApiRequest http = new ApiRequest(
                List.of("a"),
                Map.of("index", List.of("7")),
                EmptyHttpHeaders.INSTANCE,
                new byte[0],
                new Client(rights, true, ""),
                new CompletableFuture<>());
        indexes.issued().answer(indexes.issued().find(IndexKind.COUNTED, 0, 0), new ContentVersion(7, 7, 7));
        ApiResponse response = queries.answer(new ConsulRequest("/kv/**", http, null), new BlockingQueries.Query() {
            @Override
            public CompletableFuture<BlockingQueries.Reading> read(IndexKind kind) {
                reads++;
                change = new CompletableFuture<>();
                return CompletableFuture.completedFuture(new BlockingQueries.Reading(
                        QueryResult.notFound(new ContentVersion(index, 7, index)), () -> change));
            }

            @Override
            public long id() {
                return 0;
            }
        });
        return ((ApiResponse.Pending<?>) response).future();
    }

    private void changeTo(long newIndex) {
        index = newIndex;
        change.complete(true);
        loop.runPendingTasks();
    }

    @Test
    void equalQueriesShareOneReadForEachChange() {
        List<CompletableFuture<?>> clients = List.of(block(Rights.ALL), block(Rights.ALL), block(Rights.ALL));
        changeTo(7);
        assertThat(clients).noneMatch(CompletableFuture::isDone);
        changeTo(8);
        assertThat(clients).allMatch(CompletableFuture::isDone);
        assertThat(reads).isEqualTo(3);
    }

    @Test
    void clientsWithOtherRightsShareNothing() {
        block(Rights.ALL);
        block(new Rights("other", List.of()));
        assertThat(reads).isEqualTo(2);
    }

    @Test
    void theLastClientReleasesTheWaitAndTheTimers() {
        CompletableFuture<?> last = block(Rights.ALL);
        block(Rights.ALL).cancel(false);
        assertThat(change).isNotDone();
        last.cancel(false);
        assertThat(change).isCancelled();
        assertThat(loop.runScheduledPendingTasks()).isEqualTo(-1);
    }
}
