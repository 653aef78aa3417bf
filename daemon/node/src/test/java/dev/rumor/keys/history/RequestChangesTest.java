package dev.rumor.keys.history;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.api.NodeException;
import dev.rumor.client.Author;
import dev.rumor.client.ErrorCode;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Test;
import org.slf4j.event.SubstituteLoggingEvent;
import org.slf4j.helpers.MessageFormatter;
import org.slf4j.helpers.SubstituteLogger;

class RequestChangesTest {

    @Test
    void aWriteThatCanStillTakeEffectIsLogged() {
        Queue<SubstituteLoggingEvent> events = new ArrayDeque<>();
        RequestChanges changes =
                new RequestChanges(new SubstituteLogger("", events, false), new Author("a\nb", false), "here");
        changes.add("evict", "member", "{}");

        changes.finish(new NodeException(ErrorCode.QUOTA, "refused"));
        changes.finish(new CompletionException(new NodeException(ErrorCode.OUTCOME_UNKNOWN, "the disk hangs")));

        assertThat(events)
                .map(each -> MessageFormatter.basicArrayFormat(each.getMessage(), each.getArgumentArray()))
                .containsExactly("change: evict member=\"{}\" author=\"a\\nb\" verified=false"
                        + " client=\"here\" outcome=\"unknown\"");
    }
}
