package dev.rumor.trial;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.rumor.client.ReceivedRecord;
import dev.rumor.client.RecordId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/// Remembers which records were broadcast and acknowledged, and checks the records that a node returns. The
/// numbers of the client and the record determine the payload, so every byte can be checked without storing it.
public final class ExpectedRecords {

    private static final int MAX_ERRORS = 20;

    private final AtomicInteger clients = new AtomicInteger();
    private final AtomicInteger records = new AtomicInteger();
    private final Map<Integer, RecordId> acknowledged = new ConcurrentHashMap<>();

    /// Returns the number of a new client.
    public int newClient() {
        return clients.getAndIncrement();
    }

    /// Returns the number of a new record.
    public int newRecord() {
        return records.getAndIncrement();
    }

    public void acknowledged(int number, RecordId id) {
        acknowledged.put(number, id);
    }

    int broadcastCount() {
        return records.get();
    }

    public int acknowledged() {
        return acknowledged.size();
    }

    /// Usually up to 200 bytes, and up to 32 KiB for every 64th record, so that some writes use direct I/O.
    public static byte[] payload(int client, int number) {
        byte[] name = (client + " " + number + " ").getBytes(US_ASCII);
        int pseudoRandom = (number + 1) * 0x9E3779B9 >>> 8;
        int length = number % 64 == 0 ? pseudoRandom % (32 << 10) : pseudoRandom % 200;
        byte[] payload = Arrays.copyOf(name, name.length + length);
        for (int k = name.length; k < payload.length; k++) {
            payload[k] = (byte) ('a' + (number + k) % 26);
        }
        return payload;
    }

    /// Checks a node that has caught up. It must return all acknowledged records.
    ///
    /// @return at most 20 errors
    List<String> checkComplete(String node, Stream<ReceivedRecord> received) {
        Check check = new Check(node);
        received.forEach(check::checkRecord);
        acknowledged.forEach(check::checkAcknowledged);
        return List.copyOf(check.errors);
    }

    /// Checks a node that may still lack records. The records that it returns must be unchanged, in order, and
    /// without duplicates.
    List<String> checkPartial(String node, Stream<ReceivedRecord> received) {
        Check check = new Check(node);
        received.forEach(check::checkRecord);
        return List.copyOf(check.errors);
    }

    private record RecordName(int client, int number) {}

    /// Finds the broadcast record with this payload. Returns empty if the payload is damaged.
    private Optional<RecordName> parse(byte[] payload) {
        try {
            String[] words = new String(payload, 0, Math.min(payload.length, 24), US_ASCII).split(" ", 3);
            RecordName name = new RecordName(Integer.parseInt(words[0]), Integer.parseInt(words[1]));
            boolean isUnchanged = name.number >= 0
                    && name.number < broadcastCount()
                    && Arrays.equals(payload, payload(name.client, name.number));
            return isUnchanged ? Optional.of(name) : Optional.empty();
        } catch (NumberFormatException | ArrayIndexOutOfBoundsException invalid) {
            return Optional.empty();
        }
    }

    /// One read of one node.
    private final class Check {

        private record ClientStream(String origin, int client) {}

        private final String node;
        private final List<String> errors = new ArrayList<>();
        private final BitSet seenNumbers = new BitSet();
        private final Map<String, Long> lastNumbersByOrigin = new HashMap<>();
        private final Map<ClientStream, Integer> lastNumbers = new HashMap<>();

        Check(String node) {
            this.node = node;
        }

        void checkRecord(ReceivedRecord record) {
            RecordId id = record.id();
            long last = lastNumbersByOrigin.getOrDefault(id.origin(), 0L);
            require(id.number() > last, id, "was returned after " + new RecordId(id.origin(), last));
            lastNumbersByOrigin.put(id.origin(), id.number());
            Optional<RecordName> name = parse(record.payload());
            require(name.isPresent(), id, "has a payload that was never broadcast");
            name.ifPresent(recordName -> checkRecord(id, recordName));
        }

        private void checkRecord(RecordId id, RecordName name) {
            require(!seenNumbers.get(name.number), id, "is record " + name.number + ", which was returned before");
            seenNumbers.set(name.number);
            RecordId acknowledgedId = acknowledged.getOrDefault(name.number, id);
            require(acknowledgedId.equals(id), id, "was acknowledged as " + acknowledgedId);
            int highest = lastNumbers.merge(new ClientStream(id.origin(), name.client), name.number, Math::max);
            require(highest == name.number, id, "was returned after a later record of the same client");
        }

        void checkAcknowledged(int number, RecordId id) {
            require(seenNumbers.get(number), id, "was acknowledged and is missing");
        }

        private void require(boolean isValid, RecordId id, String error) {
            if (!isValid && errors.size() < MAX_ERRORS) {
                errors.add(node + ": " + id + " " + error);
            }
        }
    }
}
