package dev.rumor.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class HistoryFilterTest {

    private static HistoryEntry write(String author, int second) {
        KeyValue value = new KeyValue(
                "k",
                null,
                RecordId.parse("n1~k3f9x2/ebnjl7dk1z40"),
                Instant.ofEpochSecond(second),
                Optional.empty(),
                false);
        return new HistoryEntry(value, KeyAttributes.NONE, Optional.of(new Author(author, true)), "", false, false);
    }

    @Test
    void theClientFiltersThePagesOfADaemonThatIgnoresTheFilter() {
        Optional<Instant> begins = Optional.of(Instant.ofEpochSecond(1));
        HistoryEntry wanted = write("ada", 3);
        Map<String, HistoryPage> pages = Map.of(
                "", new HistoryPage(List.of(write("bob", 4)), "older", begins),
                "older", new HistoryPage(List.of(wanted, write("ada", 2)), "", begins));
        HistoryFilter ada = HistoryFilter.NONE.author("ada");

        assertThat(ada.since(wanted.value().time()).read("", pages::get))
                .isEqualTo(new HistoryPage(List.of(wanted), "", Optional.empty()));
        assertThat(ada.since(begins.get()).read("", pages::get).begins()).isEqualTo(begins);
    }
}
