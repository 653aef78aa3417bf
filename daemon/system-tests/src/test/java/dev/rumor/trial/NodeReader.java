package dev.rumor.trial;

import static org.awaitility.Awaitility.await;

import dev.rumor.client.Address;
import dev.rumor.client.ReceivedRecord;
import dev.rumor.client.RumorClient;
import dev.rumor.client.RumorException;
import dev.rumor.client.Status;
import dev.rumor.node.TestTimeout;
import java.time.Duration;
import java.util.List;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/// Reads the records and the status of a node with the client library.
///
/// @param address for example `127.0.0.1:7400`
public record NodeReader(String name, String address) {

    /// Waits until all nodes are connected and have committed the same number of records.
    public static void awaitCommitted(List<NodeReader> all) {
        await("all nodes have committed the same records")
                .pollInterval(Duration.ofMillis(50))
                .ignoreExceptionsInstanceOf(RumorException.class)
                .until(() -> areEqual(all.stream().map(NodeReader::status).toList()));
    }

    private static boolean areEqual(List<Status> all) {
        long maxRecords = all.stream().mapToLong(Status::records).max().orElseThrow();
        return all.stream()
                .allMatch(each -> each.connected() == all.size() - 1
                        && each.records() == maxRecords
                        && each.logs().stream().allMatch(Status.Log::isCommitted));
    }

    private Status status() {
        try (RumorClient client = connect()) {
            return client.status();
        }
    }

    /// See [ExpectedRecords#checkComplete].
    public List<String> checkComplete(ExpectedRecords expectedRecords) {
        return read(expectedRecords::checkComplete);
    }

    /// See [ExpectedRecords#checkPartial].
    List<String> checkPartial(ExpectedRecords expectedRecords) {
        return read(expectedRecords::checkPartial);
    }

    private List<String> read(BiFunction<String, Stream<ReceivedRecord>, List<String>> check) {
        try (RumorClient client = connect();
                Stream<ReceivedRecord> records = client.read(null, 0)) {
            return check.apply(name, records);
        }
    }

    private RumorClient connect() {
        return RumorClient.connect(Address.parse(address), TestTimeout.LIMIT);
    }
}
