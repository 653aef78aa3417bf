package dev.rumor.client;

import dev.rumor.client.text.JsonObject;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// The deprecated names of release 0.1 in the client library and in JSON, see `docs/reference/release-0.1.md`.
/// Applications do not use this class directly: the public types inherit their old methods from its nested types.
///
/// The old types [Selection] and [Told] have their own files, because programs import them by these names.
@NullMarked
public final class Release01Client {

    private Release01Client() {}

    // --- Java

    /// The old names in [RumorClient].
    public interface ClientMethods {

        /// @deprecated use [RumorClient#MAX_RECORDS]
        @Deprecated(since = "0.2")
        int MAX_TOGETHER = RumorClient.MAX_RECORDS;

        /// @deprecated use [RumorClient#receipts]
        @Deprecated(since = "0.2")
        default Receipts holders(RecordId id) {
            return ((RumorClient) this).receipts(id);
        }

        /// @deprecated use [RumorClient#read(ReadOptions)]
        @Deprecated(since = "0.2")
        default Stream<Told> read(Selection selection) {
            return ((RumorClient) this).read((ReadOptions) selection).map(Told.class::cast);
        }

        /// @deprecated use [RumorClient#subscribe(ReadOptions, Address...)]
        @Deprecated(since = "0.2")
        default Subscription subscribe(Selection selection, Address... others) {
            return ((RumorClient) this).subscribe((ReadOptions) selection, others);
        }
    }

    /// The old names in [Subscription]. This is a class, because static methods of an interface are not inherited.
    public abstract static class SubscriptionMethods {

        SubscriptionMethods() {}

        /// @deprecated use [Subscription#open(ReadOptions, List, Duration, Consumer)]
        @Deprecated(since = "0.2")
        public static Subscription open(
                Selection selection, List<Address> nodes, Duration timeout, Consumer<String> log) {
            return Subscription.open((ReadOptions) selection, nodes, timeout, log);
        }
    }

    /// The old names in [ReadEvent.Gap].
    public interface GapMethods {

        /// @deprecated use [ReadEvent.Gap#records]
        @Deprecated(since = "0.2")
        default String ids() {
            return ((ReadEvent.Gap) this).records().toString();
        }

        /// @deprecated use [RecordId#node] of the first of [ReadEvent.Gap#records]
        @Deprecated(since = "0.2")
        default String origin() {
            return ((ReadEvent.Gap) this).records().first().node();
        }
    }

    /// The old names in [Receipts].
    public interface ReceiptsMethods {

        /// @deprecated use [Receipts#isComplete]
        @Deprecated(since = "0.2")
        default boolean committed() {
            return ((Receipts) this).isComplete();
        }
    }

    /// The old names in [Member].
    public interface MemberMethods {

        /// `self`, `linked`, `distant` or `unreachable`.
        ///
        /// @deprecated use [Member#reachability]
        @Deprecated(since = "0.2")
        default String liveness() {
            return Release01Client.liveness(((Member) this).reachability());
        }
    }

    /// The old names in [Status].
    public interface StatusMethods {

        /// @deprecated use [Status#connected]
        @Deprecated(since = "0.2")
        default int linked() {
            return ((Status) this).connected();
        }
    }

    /// The old names in [RumorException].
    public interface ExceptionMethods {

        /// @deprecated use [RumorException#recordIndex]
        @Deprecated(since = "0.2")
        default int record() {
            return ((RumorException) this).recordIndex();
        }
    }

    // --- JSON; each method adds the old fields to the object and returns it

    /// For a record or a gap. In 0.1, the origin was only the name of the node.
    public static JsonObject addFields(JsonObject json, RecordId id) {
        return json.put("origin", id.node());
    }

    public static JsonObject addFields(JsonObject json, Receipts receipts) {
        return json.put("committed", receipts.isComplete());
    }

    public static JsonObject addFields(JsonObject json, Member member) {
        return json.put("liveness", liveness(member.reachability()));
    }

    public static JsonObject addFields(JsonObject json, Status status) {
        return json.put("linked", status.connected());
    }

    /// The word of 0.1 for a [Member#reachability].
    public static String liveness(String reachability) {
        return switch (reachability) {
            case "connected" -> "linked";
            case "indirect" -> "distant";
            case "absent" -> "unreachable";
            default -> reachability;
        };
    }
}
