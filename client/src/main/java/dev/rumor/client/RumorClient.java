package dev.rumor.client;

import com.google.protobuf.ByteString;
import dev.rumor.client.caches.CachePurges;
import dev.rumor.client.caches.ClientCaches;
import dev.rumor.client.consumers.CallbackConsumer;
import dev.rumor.client.consumers.ClientProcess;
import dev.rumor.client.consumers.ConsumerMessages;
import dev.rumor.client.consumers.FlagWatch;
import dev.rumor.client.consumers.JobMessages;
import dev.rumor.client.consumers.SentRecord;
import dev.rumor.client.consumers.ValueWatch;
import dev.rumor.client.internal.CallDeadline;
import dev.rumor.client.internal.Contents;
import dev.rumor.client.internal.DaemonThreads;
import dev.rumor.client.internal.ServiceMessages;
import dev.rumor.client.security.Approval;
import dev.rumor.client.security.Token;
import dev.rumor.client.security.TrustedOrigins;
import dev.rumor.client.wire.ContactChanges;
import dev.rumor.client.wire.Library;
import dev.rumor.client.wire.RequestLimits;
import dev.rumor.client.wire.RolloutVerb;
import dev.rumor.proto.client.v2.AwaitJobsRequest;
import dev.rumor.proto.client.v2.BroadcastReply;
import dev.rumor.proto.client.v2.BroadcastRequest;
import dev.rumor.proto.client.v2.CatalogReply;
import dev.rumor.proto.client.v2.CatalogRequest;
import dev.rumor.proto.client.v2.ClientReply;
import dev.rumor.proto.client.v2.ClientReply.AnsweredCase;
import dev.rumor.proto.client.v2.ClientRequest;
import dev.rumor.proto.client.v2.DiagnosisReply;
import dev.rumor.proto.client.v2.DiagnosisRequest;
import dev.rumor.proto.client.v2.DoctorRequest;
import dev.rumor.proto.client.v2.EvictReply;
import dev.rumor.proto.client.v2.EvictRequest;
import dev.rumor.proto.client.v2.GetReply;
import dev.rumor.proto.client.v2.GetRequest;
import dev.rumor.proto.client.v2.HandlingRequest;
import dev.rumor.proto.client.v2.LeaveRequest;
import dev.rumor.proto.client.v2.MembersRequest;
import dev.rumor.proto.client.v2.NewRecord;
import dev.rumor.proto.client.v2.ServiceRequest;
import dev.rumor.proto.client.v2.StatusRequest;
import dev.rumor.proto.client.v2.WatchRequest;
import dev.rumor.proto.client.v2.WriteReply;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/// A client of one daemon.
///
/// ```java
/// try (var client = RumorClient.connect(Address.parse("127.0.0.1:7400"), Duration.ofSeconds(10))) {
///     RecordId id = client.broadcast("greetings", "hello".getBytes(UTF_8));
/// }
/// ```
///
/// You can call all methods from any thread. They wait for the answer of the daemon, except [#broadcastAsync],
/// and throw a [RumorException] if the request fails. The client never repeats a request. After a lost
/// connection, the next request connects again.
///
/// The time limit of a wait is a deadline for the whole call, which ends at most a second later, also if the daemon
/// hangs. [#leave] and [#purgeHistory] get two more seconds, and [#setSchema] 15. [#revert] has a limit for each step.
public final class RumorClient implements AutoCloseable {

    /// The protocol does not permit larger payloads. The limit of a daemon can be lower, see [Status.Limits].
    public static final int MAX_PAYLOAD_BYTES = 8 << 20;

    /// The maximum size of a topic in UTF-8.
    public static final int MAX_TOPIC_BYTES = 255;

    /// The maximum number of records in one call of [#broadcastAsync].
    public static final int MAX_RECORDS = 4096;

    /// How long a closing consumer or watch waits until the daemon has noted the end of its process.
    private static final Duration END_TIME = Duration.ofSeconds(1);

    /// Before the time limit of a departure begins, the daemon waits for the end of its leases.
    private static final Duration DEPARTURE = Duration.ofSeconds(8);

    /// The daemon prepares a purge before its time limit begins.
    private static final Duration PREPARATION = Duration.ofSeconds(2);

    private final Connector daemon;
    private final ClientCaches caches;
    private final Set<Flags> openFlags = ConcurrentHashMap.newKeySet();
    private final Executor completions = new Completions(DaemonThreads.POOL);

    private final Object sequenceLock = new Object();

    /// The last result of [#broadcastInSequence]; null before its first call.
    private CompletableFuture<Acknowledgement> lastInSequence;

    private PendingRequests connectionOfSequence;

    private RumorClient(Connector daemon) {
        Library.checkProtobuf();
        this.daemon = daemon;
        this.caches = new ClientCaches(daemon.hasCluster() ? new RemoteCacheNode(this, daemon) : null);
    }

    private RumorClient connected() {
        if (daemon.hasCluster()) {
            daemon.connect();
        }
        return this;
    }

    /// Like [#connect()], but connects at the first request, so an application can start without a daemon.
    ///
    /// @throws IllegalArgumentException if a variable is invalid
    public static RumorClient create() {
        return create(System.getenv());
    }

    /// Like [#create()], with these variables instead of those of the process.
    public static RumorClient create(Map<String, String> variables) {
        return new RumorClient(Connector.of(Map.copyOf(Arguments.required(variables, "variables"))));
    }

    /// Connects to the daemon that the command `rumor` would use: the first one in `RUMOR_NODE` that answers, or
    /// the one on this host, with the token in `RUMOR_TOKEN_FILE`. With `RUMOR_URL=none`, there is no cluster:
    /// caches are local to this process, flags have their defaults, and each request fails.
    ///
    /// @throws RumorException if the daemon cannot be reached, is not trusted, is too old, or refuses the
    ///     credentials
    /// @throws IllegalArgumentException if a variable is invalid
    public static RumorClient connect() {
        return connect(System.getenv());
    }

    /// Like [#connect()], with these variables instead of those of the process.
    public static RumorClient connect(Map<String, String> variables) {
        return create(variables).connected();
    }

    /// Connects to a node that does not use encryption.
    ///
    /// @param timeout see [ConnectOptions]
    /// @throws RumorException if the daemon cannot be reached
    /// @throws IllegalStateException if the application has a version of protobuf that the client cannot use
    public static RumorClient connect(Address address, Duration timeout) {
        return connect(address, ConnectOptions.of(timeout));
    }

    /// @throws RumorException if the daemon cannot be reached, is not trusted, is too old, or refuses the
    ///     credentials
    public static RumorClient connect(Address address, ConnectOptions options) {
        return connect(address, options, ClientIdentity.UNNAMED);
    }

    /// Like [#connect(Address, ConnectOptions)]. The identity applies to all reads and watches of keys.
    public static RumorClient connect(Address address, ConnectOptions options, ClientIdentity identity) {
        List<Address> only = List.of(Arguments.required(address, "address"));
        return new RumorClient(new Connector(
                        () -> only, Arguments.required(options, "options"), Arguments.required(identity, "identity")))
                .connected();
    }

    /// Broadcasts one record and waits until the daemon has stored it.
    ///
    /// @param topic at most 255 bytes of UTF-8, may be empty
    /// @param payload at most the limit of the daemon, may be empty
    public RecordId broadcast(String topic, byte[] payload) {
        return broadcast(topic, payload, Wait.local()).first();
    }

    /// Broadcasts one record and waits until other members have stored it too. If the time limit of `wait` is
    /// exceeded first, the record is still stored, and the other members receive it later.
    ///
    /// ```java
    /// Acknowledgement result = client.broadcast("orders", payload, Wait.majority(Duration.ofSeconds(5)));
    /// if (!result.reached()) {
    ///     System.err.println(result.first() + " is not yet stored by " + result.missing());
    /// }
    /// ```
    public Acknowledgement broadcast(String topic, byte[] payload, Wait wait) {
        Arguments.required(payload, "payload");
        ClientRequest.Builder request = broadcastRequest(topic, List.of(payload), wait);
        return acknowledgement(request(request, wait, AnsweredCase.BROADCAST), 1, wait);
    }

    /// Broadcasts records without waiting for the acknowledgement. The daemon stores either all records of the
    /// call or none. Use this method to broadcast many records quickly. It blocks only while about 2 MiB or
    /// 1,024 requests are not acknowledged.
    ///
    /// The future completes with the acknowledgement or with a [RumorException]. A refused request does not
    /// affect the requests after it, unlike in [#broadcastInSequence].
    ///
    /// Functions that you add to the future run on separate threads and may block. The functions of different
    /// futures run concurrently and in any order. To handle acknowledgements in order, wait for the futures in
    /// the order of the calls.
    ///
    /// @param payloads 1 to 4,096 payloads; together with their topics at most 8 MiB
    public CompletableFuture<Acknowledgement> broadcastAsync(String topic, List<byte[]> payloads) {
        return broadcastAsync(topic, payloads, Wait.local());
    }

    /// Like [#broadcastAsync(String, List)], but the future completes when other members have stored the records
    /// too.
    public CompletableFuture<Acknowledgement> broadcastAsync(String topic, List<byte[]> payloads, Wait wait) {
        Arguments.allRequired(payloads, "payloads");
        ClientRequest.Builder request = broadcastRequest(topic, payloads, wait);
        CallDeadline deadline = deadline(wait);
        try {
            return send(daemon.requests(deadline), request, wait, deadline);
        } catch (RumorException unreachable) {
            return CompletableFuture.failedFuture(unreachable);
        }
    }

    /// Like [#broadcastAsync(String, List, Wait)], but after one call of this method has failed, all later ones of
    /// this client fail too. So no record is stored after a refused one.
    public CompletableFuture<Acknowledgement> broadcastInSequence(String topic, List<byte[]> payloads, Wait wait) {
        Arguments.allRequired(payloads, "payloads");
        ClientRequest.Builder request = broadcastRequest(topic, payloads, wait);
        request.getBroadcastBuilder().setStopAfterFailure(true);
        CallDeadline deadline = deadline(wait);
        synchronized (sequenceLock) {
            try {
                PendingRequests connection = daemon.requests(deadline);
                awaitTurnInSequence(connection);
                connectionOfSequence = connection;
                lastInSequence = send(connection, request, wait, deadline);
            } catch (RumorException e) {
                lastInSequence = CompletableFuture.failedFuture(e);
            }
            return lastInSequence.copy();
        }
    }

    /// A daemon knows only the failures on the same connection.
    private void awaitTurnInSequence(PendingRequests connection) {
        if (lastInSequence != null && (lastInSequence.isDone() || connection != connectionOfSequence)) {
            try {
                await(lastInSequence);
            } catch (RumorException e) {
                throw RumorException.of(
                        ErrorCode.CONDITION_FAILED,
                        "the records were not stored, because an earlier broadcast has failed");
            }
        }
    }

    private CompletableFuture<Acknowledgement> send(
            PendingRequests connection, ClientRequest.Builder request, Wait wait, CallDeadline deadline) {
        int count = request.getBroadcastOrBuilder().getRecordsCount();
        // The thread that completes a future also runs the functions that were added to it. If this were the
        // thread that receives the replies, a function that waits for another reply would block forever.
        return (deadline == null ? connection.send(request, Duration.ZERO) : connection.send(request, deadline))
                .thenApply(reply -> acknowledgement(reply, count, wait))
                .whenCompleteAsync((result, failure) -> {}, completions);
    }

    private static ClientRequest.Builder broadcastRequest(String topic, List<byte[]> payloads, Wait wait) {
        Arguments.required(topic, "topic");
        Arguments.required(wait, "wait");
        checkLimits(topic, payloads);
        BroadcastRequest.Builder request = BroadcastRequest.newBuilder();
        RecordMessages.encode(wait).ifPresent(request::setWait);
        for (byte[] each : payloads) {
            // The caller can reuse its array before the request is sent.
            request.addRecords(NewRecord.newBuilder().setTopic(topic).setPayload(ByteString.copyFrom(each)));
        }
        return ClientRequest.newBuilder().setBroadcast(request);
    }

    private static void checkLimits(String topic, List<byte[]> payloads) {
        int topicBytes = topic.getBytes(StandardCharsets.UTF_8).length;
        if (topicBytes > MAX_TOPIC_BYTES) {
            throw RumorException.of(
                    ErrorCode.INVALID, "the topic has " + topicBytes + " bytes, and the limit is " + MAX_TOPIC_BYTES);
        }
        if (payloads.isEmpty() || payloads.size() > MAX_RECORDS) {
            throw RumorException.of(
                    ErrorCode.INVALID,
                    "a broadcast must have 1 to " + MAX_RECORDS + " records, not " + payloads.size());
        }
        long bytes = payloads.stream().mapToLong(each -> each.length).sum();
        if (payloads.size() > 1) {
            bytes += (long) topicBytes * payloads.size();
        }
        if (bytes > MAX_PAYLOAD_BYTES) {
            throw RumorException.of(
                    ErrorCode.TOO_LARGE,
                    "the broadcast has " + bytes + " bytes, and the limit is " + MAX_PAYLOAD_BYTES);
        }
    }

    private static Acknowledgement acknowledgement(ClientReply reply, int count, Wait wait) {
        BroadcastReply result =
                Connection.checkReply(reply, AnsweredCase.BROADCAST).getBroadcast();
        RecordMessages.checkCount(result, count);
        return RecordMessages.fromProtobuf(result, wait);
    }

    /// Reads the records that the daemon has stored, ordered by time. The order is the same on every node, and
    /// the records of one origin always keep their order.
    ///
    /// The stream has at most one batch of records in memory. Close it if you do not read it to the end. Its
    /// methods can throw a [RumorException].
    ///
    /// @param topic null for all topics
    /// @param limit the maximum number of records; 0 for no limit
    public Stream<ReceivedRecord> read(String topic, long limit) {
        return readWithSuffixes(new ReadOptions("start", Optional.ofNullable(topic), TopicPatterns.ALL, limit))
                .filter(ReadEvent.Received.class::isInstance)
                .map(event -> ((ReadEvent.Received) event).record());
    }

    /// Like [#read(String, long)], but can continue after a cursor, and also returns cursors and gaps.
    public Stream<ReadEvent> read(ReadOptions options) {
        return startReader(options).stream(false);
    }

    /// Like [#read(ReadOptions)], but with the cursors of [Subscription#nextWithSuffix].
    public Stream<ReadEvent> readWithSuffixes(ReadOptions options) {
        return startReader(options).stream(true);
    }

    private RecordReader startReader(ReadOptions read) {
        Arguments.required(read, "options");
        return RecordReader.start(daemon.open(), read, false, new ContactChanges(), TrustedOrigins.ANY);
    }

    /// Reads the stored records like [#read], and then new records in the order in which they arrive at the
    /// daemon. If the connection is lost, the subscription continues at another daemon, or at the same daemon
    /// when it is available again. The subscription remains open when this client is closed.
    ///
    /// ```java
    /// Address other = Address.parse("127.0.0.1:7401");
    /// try (Subscription news = client.subscribe(ReadOptions.start().topic("news"), other)) {
    ///     while (news.hasNext()) {
    ///         if (news.next() instanceof ReadEvent.Received received) {
    ///             System.out.println(received.record().text().orElse(""));
    ///         }
    ///     }
    /// }
    /// ```
    ///
    /// @param others other daemons of the same cluster
    public Subscription subscribe(ReadOptions options, Address... others) {
        return Subscription.open(options, nodes(others), daemon.options, message -> {});
    }

    private List<Address> nodes(Address[] others) {
        List<Address> more = Arguments.allRequired(Arrays.asList(Arguments.required(others, "others")), "others");
        return Stream.concat(Stream.of(daemon.address()), more.stream()).toList();
    }

    // --- caches

    /// Like [#cache(String, CacheOptions)], with the [default options][CacheOptions#defaults].
    public <V> Cache<V> cache(String name) {
        return cache(name, CacheOptions.defaults());
    }

    /// Returns the cache with this name. The call makes no request: the cache connects in the background, and loads
    /// each value until then. The same name gives the same cache.
    ///
    /// @param name as that of a consumer. Reading needs the right `read cache.NAME`, and purging `write cache.NAME`
    /// @throws IllegalArgumentException if the name is invalid, or if the cache exists with other options
    /// @throws IllegalStateException if the application lacks the library Caffeine
    public <V> Cache<V> cache(String name, CacheOptions options) {
        return caches.get(name, options);
    }

    // --- consumers

    /// Creates a consumer on the daemon, or continues it. It remains open when this client is closed.
    ///
    /// @throws RumorException with [ErrorCode#DENIED] if the name belongs to another client
    public RecordConsumer consume(ConsumerOptions options) {
        return consume(options, message -> {});
    }

    /// @param log is called with a message when the connection is lost, and when the consumer continues
    public RecordConsumer consume(ConsumerOptions options, Consumer<String> log) {
        ClientProcess process =
                ClientProcess.create("", Arguments.required(options, "options").isTemporary());
        return new RemoteConsumer(
                options, process, TrustedOrigins.ANY, daemon.address(), daemon.options, log, () -> endProcess(process));
    }

    /// Runs a consumer on a thread of its own, and acknowledges each record after its function has returned. If
    /// the function throws, a durable consumer repeats the record after growing pauses. For a temporary one, the
    /// record has failed, and `onGap` follows. The consumer reconnects until it is closed, taken over or removed,
    /// and remains open when this client is closed.
    ///
    /// ```java
    /// var options = ConsumerOptions.of("purge", "cache.*").temporary();
    /// client.consume(options, record -> cache.remove(record.text().orElseThrow()), cache::clear);
    /// ```
    ///
    /// @param onGap is called if the consumer may have missed records, and again each second while it throws
    public RunningConsumer consume(ConsumerOptions options, Consumer<ReceivedRecord> onRecord, Runnable onGap) {
        Arguments.required(options, "options");
        ClientProcess process = ClientProcess.create("", options.isTemporary()).with(ClientProcess.Lease.SHOWN);
        return CallbackConsumer.start(
                options,
                log -> consume(options, process, TrustedOrigins.ANY, log),
                () -> endProcess(process),
                onRecord,
                onGap);
    }

    /// The caller ends the process.
    RemoteConsumer consume(
            ConsumerOptions options, ClientProcess process, TrustedOrigins origins, Consumer<String> log) {
        return new RemoteConsumer(options, process, origins, daemon.address(), daemon.options, log, () -> {});
    }

    /// If the request does not arrive, the process counts until its lease has expired.
    private void endProcess(ClientProcess process) {
        DaemonThreads.tryFor(END_TIME, "rumor-end", () -> daemon.end(process));
    }

    /// Broadcasts one record, and waits until each consumer of its topic has handled it, or cannot handle it any more.
    /// The record is stored whatever the result is. The wait delays the answers to later broadcasts of this client.
    ///
    /// ```java
    /// Handling result = client.broadcastHandled("cache.pages", payload, Duration.ofSeconds(5));
    /// result.unhandled().forEach(each -> System.err.println(each.host() + ": " + each.description()));
    /// ```
    ///
    /// @param within 1 ms to 24 h
    public Handling broadcastHandled(String topic, byte[] payload, Duration within) {
        Arguments.required(payload, "payload");
        return sendHandled(broadcastRequest(topic, List.of(payload), Wait.local()), within);
    }

    /// Removes keys from the caches with this name in all processes, without keeping such a cache in this one. The
    /// result is handled when no process can serve the old values. The daemon does not wait for absent hosts.
    /// You can safely repeat the call.
    ///
    /// @param keys the empty key, or more than 4,096 keys, clear the cache
    /// @param within 1 ms to 24 h
    public Handling purge(String cache, List<String> keys, Duration within) {
        ClientRequest.Builder request = ClientRequest.newBuilder();
        request.getBroadcastBuilder()
                .getPurgeBuilder()
                .setCache(Arguments.required(cache, "cache"))
                .addAllKeys(CachePurges.limit(Arguments.allRequired(keys, "keys")));
        return sendHandled(request, within);
    }

    private Handling sendHandled(ClientRequest.Builder request, Duration within) {
        request.getBroadcastBuilder()
                .setHandledWithinMs(Math.toIntExact(Wait.all(within).within().toMillis()));
        BroadcastReply reply =
                requestWithin(request, within, AnsweredCase.BROADCAST).getBroadcast();
        return new Contents.OfHandling(
                        new RecordId(reply.getOrigin(), reply.getFirst()),
                        ConsumerMessages.fromProtobuf(reply.getHandling()))
                .result();
    }

    /// Asks the members for the results of a record. Consumers that began later are left out.
    ///
    /// @throws RumorException with [ErrorCode#NOT_KNOWN] if the daemon does not have this broadcast
    public Handling handling(RecordId id) {
        return handling(id, HandlingRequest.newBuilder());
    }

    /// Waits like [#broadcastHandled] for a record that is stored already. For a write of keys, it waits for their
    /// jobs.
    ///
    /// @param within 1 ms to 24 h
    /// @throws RumorException with [ErrorCode#NOT_KNOWN] if the daemon does not have this record
    public Handling awaitHandling(RecordId id, Duration within) {
        return awaitHandling(id, HandlingRequest.newBuilder(), within);
    }

    Handling awaitHandling(SentRecord sent, Duration within) {
        return awaitHandling(
                sent.id(), HandlingRequest.newBuilder().setTopic(sent.topic()).setChecksum(sent.checksum()), within);
    }

    private Handling awaitHandling(RecordId id, HandlingRequest.Builder request, Duration within) {
        request.setWithinMs(Math.toIntExact(Wait.all(within).within().toMillis()));
        try {
            return handling(id, request);
        } catch (RumorException e) {
            throw e.kind() == RumorException.Kind.TIMED_OUT
                    ? RumorException.waitNotReached(id + " is stored, but its results are unknown: " + e.getMessage())
                    : e;
        }
    }

    private Handling handling(RecordId id, HandlingRequest.Builder asked) {
        ClientRequest.Builder request = ClientRequest.newBuilder()
                .setHandling(
                        asked.setOrigin(Arguments.required(id, "id").origin()).setNumber(id.number()));
        ClientReply reply = asked.getWithinMs() == 0
                ? clusterRequest(request, AnsweredCase.HANDLING)
                : requestWithin(request, Duration.ofMillis(asked.getWithinMs()), AnsweredCase.HANDLING);
        return new Contents.OfHandling(id, ConsumerMessages.fromProtobuf(reply.getHandling())).result();
    }

    /// Returns the consumers of the topics that this client may read or write, sorted by host and name.
    ///
    /// @param host the name of a member, `*` for all, or empty for the daemon itself
    public List<ConsumerStatus> consumers(String host) {
        ClientRequest.Builder request = ClientRequest.newBuilder();
        request.getConsumersBuilder().setHost(Arguments.required(host, "host"));
        return ConsumerMessages.fromProtobuf(
                clusterRequest(request, AnsweredCase.CONSUMERS).getConsumers());
    }

    /// Removes a consumer of this client, or as an admin any consumer. Returns the members that had it, and fails if
    /// one can still have it.
    ///
    /// @param name of a consumer, or [JobStatus#PREFIX] and the name of a stopped job
    /// @param host as in [#consumers]
    public List<String> removeConsumer(String name, String host) {
        ClientRequest.Builder request = ClientRequest.newBuilder();
        request.getRemoveConsumerBuilder()
                .setName(Arguments.required(name, "name"))
                .setHost(Arguments.required(host, "host"));
        return List.copyOf(clusterRequest(request, AnsweredCase.REMOVE_CONSUMER)
                .getRemoveConsumer()
                .getHostsList());
    }

    /// Ends the findings about the failed and lost records of a consumer of this client, or as an admin of any
    /// consumer.
    /// Returns the members that had such findings, and fails if one can still have them.
    ///
    /// @param host as in [#consumers]
    public List<String> dismissFailures(String name, String host) {
        ClientRequest.Builder request = ClientRequest.newBuilder();
        request.getDismissBuilder().setName(Arguments.required(name, "name")).setHost(Arguments.required(host, "host"));
        return List.copyOf(
                clusterRequest(request, AnsweredCase.DISMISS).getDismiss().getHostsList());
    }

    /// Returns the jobs of `rumor apply` whose keys this client may get or set, sorted by host and name.
    ///
    /// @param host as in [#consumers]
    public List<JobStatus> jobs(String host) {
        ClientRequest.Builder request = ClientRequest.newBuilder();
        request.getJobsBuilder().setHost(Arguments.required(host, "host"));
        return JobMessages.fromProtobuf(
                clusterRequest(request, AnsweredCase.JOBS).getJobs());
    }

    /// Waits until each job that uses one of these keys has applied the values that the daemon has now, or has
    /// failed. Returns the result of each such job, also after the time limit.
    ///
    /// ```java
    /// client.set("web/timeout", "30s".getBytes(UTF_8));
    /// List<ConsumerResult> results = client.awaitJobs(List.of("web/timeout"), Duration.ofMinutes(1));
    /// ```
    ///
    /// @param within 1 ms to 24 h
    public List<ConsumerResult> awaitJobs(Collection<String> keys, Duration within) {
        return awaitJobs(JobMessages.toProtobuf(Arguments.required(keys, "keys")), within);
    }

    /// Like [#awaitJobs], for all keys with a prefix.
    public List<ConsumerResult> awaitJobsOfPrefix(String prefix, Duration within) {
        return awaitJobs(AwaitJobsRequest.newBuilder().setPrefix(Arguments.required(prefix, "prefix")), within);
    }

    private List<ConsumerResult> awaitJobs(AwaitJobsRequest.Builder keys, Duration within) {
        keys.setWithinMs(Math.toIntExact(Wait.all(within).within().toMillis()));
        ClientRequest.Builder request = ClientRequest.newBuilder().setAwaitJobs(keys);
        return ConsumerMessages.fromProtobuf(
                requestWithin(request, within, AnsweredCase.AWAIT_JOBS).getAwaitJobs());
    }

    /// Lets the jobs that restart a service do so without turns and draining for one minute, and returns their hosts.
    /// Needs the right `admin`.
    ///
    /// @throws RumorException with [ErrorCode#OUTCOME_UNKNOWN] if a host has not answered; the others skip turns
    public List<String> skipTurns(String service) {
        ClientRequest.Builder request = ClientRequest.newBuilder();
        request.getSkipTurnsBuilder().setService(Arguments.required(service, "service"));
        return List.copyOf(
                clusterRequest(request, AnsweredCase.SKIP_TURNS).getSkipTurns().getHostsList());
    }

    // --- keys and values

    /// Sets the value of a key on all nodes, and waits until the daemon has stored it. The last write of a key
    /// wins.
    ///
    /// ```java
    /// client.set("flags/checkout", "on".getBytes(UTF_8));
    /// ```
    ///
    /// @param key 1 to 512 bytes of UTF-8 without control characters
    /// @param value at most the `max-payload` of the daemon; null deletes the key
    /// @return the id of the write, see [KeyChange#ifMatch]
    public RecordId set(String key, byte[] value) {
        return write(List.of(KeyChange.set(key, value)), Wait.local()).first();
    }

    /// Deletes a key on all nodes. Does nothing if the key does not exist.
    public RecordId delete(String key) {
        return write(List.of(KeyChange.delete(key)), Wait.local()).first();
    }

    /// Writes several keys. All changes become visible at the same time.
    ///
    /// @param changes 1 to 4,096 changes of different keys, together at most 8 MiB
    /// @throws RumorException with [RumorException.Kind#CONDITION_FAILED] if a key does not have the expected
    /// value
    public Acknowledgement write(List<KeyChange> changes, Wait wait) {
        return write(changes, "", wait);
    }

    /// Like [#write(List, Wait)], and stores the reason for the write in the history.
    ///
    /// @param message at most 1,024 bytes; may be empty
    public Acknowledgement write(List<KeyChange> changes, String message, Wait wait) {
        return write(changes, message, wait, false);
    }

    /// Like [#write(List, String, Wait)], for values from a backup. No [SchemaRule] applies to those of an admin.
    public Acknowledgement restore(List<KeyChange> changes, String message, Wait wait) {
        return write(changes, message, wait, true);
    }

    private Acknowledgement write(List<KeyChange> changes, String message, Wait wait, boolean isRestore) {

        Arguments.required(message, "message");
        Arguments.allRequired(changes, "changes");
        Arguments.required(wait, "wait");
        ClientRequest.Builder request = ClientRequest.newBuilder().setWrite(KeyMessages.toProtobuf(changes, wait));
        if (isRestore || !message.isEmpty()) {
            request.getWriteBuilder().setMessage(message).setRestore(isRestore);
        }
        return RecordMessages.fromProtobuf(
                request(request, wait, AnsweredCase.WRITE).getWrite().getWritten(), wait);
    }

    /// Returns the value that the daemon has for this key. It answers from its own memory, even if it is
    /// disconnected from all other nodes.
    public Optional<KeyValue> get(String key) {
        return get(key, "", daemon.options.timeout());
    }

    /// Like [#get(String)], but first waits until the daemon has received all changes up to a cursor. Use this to
    /// read your own writes on another node.
    ///
    /// @param cursor see [KeyEvent.Live]; or the id of a write; empty or null to wait for nothing
    /// @param within how long to wait for the changes
    public Optional<KeyValue> get(String key, String cursor, Duration within) {
        return get(key, cursor, within, false);
    }

    /// Like [#get(String, String, Duration)], but ignores rollouts.
    public Optional<KeyValue> getStable(String key, String cursor, Duration within) {
        return get(key, cursor, within, true);
    }

    private Optional<KeyValue> get(String key, String cursor, Duration within, boolean isStable) {
        Arguments.required(key, "key");
        Arguments.required(within, "within");
        GetReply reply = get(
                GetRequest.newBuilder().setKey(key).setStable(isStable).setAfter(cursor == null ? "" : cursor), within);
        KeyAttributes attributes = KeyAttributes.NONE
                .withFlags(reply.getFlags())
                .withRollout(reply.getRollout())
                .withRevert(reply.getRevert());
        return reply.getValuesCount() > 0
                ? Optional.of(KeyMessages.fromProtobuf(reply.getValues(0), attributes))
                : Optional.empty();
    }

    /// Returns the latest writes of a key, the newest first, including deletions and values that were replaced. At
    /// most one write of each node is available, and only while its record exists. See also [#readHistory].
    public List<KeyValue> history(String key) {
        Arguments.required(key, "key");
        GetReply reply = get(GetRequest.newBuilder().setKey(key).setHistory(true), Duration.ZERO);
        return reply.getValuesList().stream()
                .map(each -> KeyMessages.fromProtobuf(each, KeyAttributes.NONE))
                .toList();
    }

    private GetReply get(GetRequest.Builder get, Duration within) {
        ClientRequest.Builder request = ClientRequest.newBuilder().setGet(get);
        return get.getAfter().isEmpty() || within.isZero()
                ? request(request, within, AnsweredCase.GET).getGet()
                : requestWithin(request, within, AnsweredCase.GET).getGet();
    }

    /// Returns all keys that begin with this text, and their values, sorted by key.
    public List<KeyValue> list(String prefix) {
        Arguments.required(prefix, "prefix");
        List<KeyValue> values = new ArrayList<>();
        forEachKey(prefix, values::add);
        return values;
    }

    /// Passes the values of [#list] to the action as they arrive, so that they need not fit into memory together.
    /// If the connection is lost, the method throws an exception, and the action has received only the first
    /// values.
    public void forEachKey(String prefix, Consumer<? super KeyValue> action) {
        forEach(WatchRequest.newBuilder().setPrefix(prefix), action);
    }

    /// Like [#forEachKey], but ignores rollouts. Use this for a backup.
    public void forEachStableKey(String prefix, Consumer<? super KeyValue> action) {
        forEach(WatchRequest.newBuilder().setPrefix(prefix).setStable(true), action);
    }

    /// Writes a backup of the keys, their history and the rollouts, which `rumor restore` can read. It needs the
    /// right `admin`. After an exception, the written bytes are not a valid backup.
    ///
    /// @param file is neither flushed nor closed
    /// @param progress receives the number of entries and of bytes after each part
    /// @throws IOException if the stream throws it
    public BackupSummary backup(OutputStream file, BiConsumer<Integer, Integer> progress) throws IOException {
        Arguments.required(file, "file");
        Arguments.required(progress, "progress");
        try (Connection connection = daemon.open()) {
            return new BackupDownload(connection).copyTo(file, progress);
        }
    }

    private void forEach(WatchRequest.Builder request, Consumer<? super KeyValue> action) {
        try (KeyReader reader = KeyReader.start(daemon.open(), request)) {
            while (reader.hasNext()) {
                if (reader.next() instanceof KeyEvent.Changed changed) {
                    action.accept(changed.value());
                }
            }
        }
    }

    /// Returns the current values, and then all changes. If the connection is lost, the watch continues at another
    /// daemon, or at the same daemon when it is available again. It remains open when this client is closed.
    ///
    /// ```java
    /// try (KeyWatch flags = client.watch("flags/", "")) {
    ///     while (flags.hasNext()) {
    ///         if (flags.next() instanceof KeyEvent.Changed changed) {
    ///             KeyValue flag = changed.value();
    ///             System.out.println(flag.key() + " " + flag.text().orElse("deleted"));
    ///         }
    ///     }
    /// }
    /// ```
    ///
    /// @param prefix only keys that begin with this text
    /// @param cursor the last [KeyEvent.Live#cursor], to get only the changes after it; empty or null for all
    ///     values
    /// @param others other daemons of the same cluster
    public KeyWatch watch(String prefix, String cursor, Address... others) {
        return KeyWatch.open(prefix, cursor, nodes(others), daemon.options, daemon.identity, message -> {});
    }

    /// Keeps the values of a prefix in memory, and returns when it has them. The watch is a temporary job, so
    /// [#awaitHandling] waits for it, and it is a gate of deployments. It reconnects until it is closed, and
    /// remains open when this client is closed.
    ///
    /// @param name as that of a consumer; all processes of a program use the same one
    /// @param onChange gets all values before they become visible, at first and after each change. If it throws,
    ///     the watch refuses the change, and keeps the earlier values
    /// @throws RumorException if `onChange` has accepted no values within the timeout of this client
    public WatchedValues watchValues(String prefix, String name, Consumer<Map<String, KeyValue>> onChange) {
        ClientProcess process = ClientProcess.create("", true).with(ClientProcess.Lease.SHOWN);
        return ValueWatch.start(
                prefix,
                name,
                log -> new RemoteKeySource(prefix, name, List.of(), process, daemon, log),
                () -> endProcess(process),
                onChange,
                daemon.options.timeout());
    }

    /// Like [#watchValues(String, String, Consumer)], and accepts all values.
    public WatchedValues watchValues(String prefix, String name) {
        return watchValues(prefix, name, values -> {});
    }

    /// Keeps typed values of a prefix in memory, as a watch with a name. It returns when it has them, when its first
    /// attempt to connect has failed, or after five seconds. Problems are logged, and the flags keep their last
    /// values or their defaults. An invalid value fails only the waits and deployments of its key.
    ///
    /// ```java
    /// Flags flags = client.flags("flags/", "shop", Map.of("checkout", true, "limit", 10));
    /// int limit = flags.getInt("limit");
    /// ```
    ///
    /// @param name see [#watchValues(String, String, Consumer)]
    /// @param defaults 1 to 256, by their key without the prefix: a Boolean, Integer, Long, Double or String
    public Flags flags(String prefix, String name, Map<String, ?> defaults) {
        FlagWatch flags = new FlagWatch(prefix, name, defaults);
        if (daemon.hasCluster()) {
            ClientProcess process = ClientProcess.create("", true).with(ClientProcess.Lease.SHOWN);
            flags.start(log -> new RemoteKeySource(prefix, name, flags.keys(), process, daemon, log), () -> {
                openFlags.remove(flags);
                endProcess(process);
            });
            openFlags.add(flags);
            if (daemon.isClosed()) {
                flags.close();
            }
        }
        return flags;
    }

    // --- history

    /// Returns one page of the writes that the daemon has of a key or a prefix, the newest first.
    public HistoryPage readHistory(HistoryQuery query) {
        Arguments.required(query, "query");
        ClientRequest.Builder request = ClientRequest.newBuilder().setHistory(HistoryMessages.toProtobuf(query));
        return HistoryMessages.fromProtobuf(
                request(request, Duration.ZERO, AnsweredCase.HISTORY).getHistory());
    }

    /// Returns the changes that [#revert(Revert)] would make, and writes nothing.
    public RevertReport planRevert(Revert revert) {
        return planRevert(revert, step -> {});
    }

    /// The dry run of [#revert(Revert, String, Wait, Consumer)].
    public RevertReport planRevert(Revert revert, Consumer<RevertProgress> progress) {
        return revert(revert, "", Wait.local(), true, progress);
    }

    /// Writes earlier values again.
    ///
    /// @throws RumorException with [ErrorCode#NOT_KNOWN] if the history does not reach back far enough, and with
    ///     [ErrorCode#TOO_LARGE] if the revert is not atomic and has no [Revert#plan]
    public RevertReport revert(Revert revert) {
        return revert(revert, "", Wait.local());
    }

    /// Like [#revert(Revert)], with a message for the history, which may be empty.
    public RevertReport revert(Revert revert, String message, Wait wait) {
        return revert(revert, message, wait, step -> {});
    }

    /// Like [#revert(Revert, String, Wait)], and reports the steps of a large prefix on the calling thread, except
    /// for the last one.
    public RevertReport revert(Revert revert, String message, Wait wait, Consumer<RevertProgress> progress) {
        Arguments.required(message, "message");
        return revert(revert, message, Arguments.required(wait, "wait"), false, progress);
    }

    private RevertReport revert(
            Revert revert, String message, Wait wait, boolean isDryRun, Consumer<RevertProgress> progress) {
        Arguments.required(revert, "revert");
        Arguments.required(progress, "progress");
        ClientRequest.Builder request = ClientRequest.newBuilder()
                .setRevert(HistoryMessages.toProtobuf(revert, message, wait).setDryRun(isDryRun));
        CompletableFuture<ClientReply> answer = daemon.requests(null)
                .follow(request, wait.within(), step -> progress.accept(new RevertProgress(step.getRevertProgress())));
        ClientReply reply = Connection.checkReply(await(answer), AnsweredCase.REVERT);
        return HistoryMessages.fromProtobuf(reply.getRevert(), wait);
    }

    /// Erases all values of a key except the current one, and returns when no file of any member has them. Needs the
    /// right `admin`. With [ErrorCode#OUTCOME_UNKNOWN], values may remain; a repeated call is safe.
    public Acknowledgement purgeHistory(String key) {
        return purgeHistory(key, Purged.DEFAULT_WAIT, false).acknowledgement();
    }

    /// @param wait the members that must have erased the values; [Wait#local] means [Purged#DEFAULT_WAIT]
    /// @param deleteBroadcasts whether the members may delete broadcasts that precede the values. If they have to,
    ///     and may not, the purge fails with [ErrorCode#CONDITION_FAILED] and changes nothing
    public Purged purgeHistory(String key, Wait wait, boolean deleteBroadcasts) {
        Arguments.required(key, "key");
        Arguments.required(wait, "wait");
        ClientRequest.Builder request = ClientRequest.newBuilder()
                .setPurge(HistoryMessages.purgeRequest(key, "", wait).setDeleteBroadcasts(deleteBroadcasts));
        Duration within = (wait.isLocal() ? Purged.DEFAULT_WAIT : wait).within();
        WriteReply reply = requestWithin(request, within.plus(PREPARATION), AnsweredCase.WRITE)
                .getWrite();
        return new Contents.OfPurged(
                        RecordMessages.fromProtobuf(reply.getWritten(), wait),
                        reply.getErasure().getRemainsInList())
                .result();
    }

    // --- services

    /// Adds or replaces an instance of a service on the daemon's member. It remains when this client is closed.
    public void register(ServiceDefinition service) {
        change(ServiceRequest.newBuilder()
                .setRegister(ServiceMessages.toProtobuf(Arguments.required(service, "service"))));
    }

    /// Removes an instance of the daemon's member with its checks, and returns whether it existed.
    public boolean deregister(String id) {
        return change(ServiceRequest.newBuilder().setDeregister(Arguments.required(id, "id")));
    }

    /// Adds or replaces a check of the instance [CheckDefinition#serviceId], or of the daemon's member.
    public void addCheck(CheckDefinition check) {
        change(ServiceRequest.newBuilder().setAddCheck(ServiceMessages.toProtobuf(Arguments.required(check, "check"))));
    }

    /// Returns whether the check existed.
    public boolean removeCheck(String id) {
        return change(ServiceRequest.newBuilder().setRemoveCheck(Arguments.required(id, "id")));
    }

    /// Reports the status of a TTL check, see [CheckDefinition#id].
    public void updateCheck(String id, CheckStatus status, String output) {
        Arguments.required(id, "id");
        Arguments.required(status, "status");
        Arguments.required(output, "output");
        change(ServiceRequest.newBuilder().setUpdateCheck(ServiceMessages.update(id, status, output)));
    }

    /// Begins or ends maintenance, during which an instance is critical.
    ///
    /// @param id the id of an instance; empty for all instances of the daemon's member
    public void maintenance(String id, boolean enabled, String reason) {
        Arguments.required(id, "id");
        Arguments.required(reason, "reason");
        change(ServiceRequest.newBuilder().setMaintenance(ServiceMessages.maintenance(id, enabled, reason)));
    }

    private boolean change(ServiceRequest.Builder change) {
        ClientRequest.Builder request = ClientRequest.newBuilder().setService(change);
        ClientReply reply = request(request, Duration.ZERO, AnsweredCase.SERVICE);
        return reply.getService().getExisted();
    }

    /// Returns the instances of a service on all members, including critical ones.
    ///
    /// @param service empty for all services that this client may discover
    public List<ServiceInstance> instances(String service) {
        Arguments.required(service, "service");
        return catalog(CatalogRequest.newBuilder().setService(service), CatalogMessages::instances);
    }

    /// Returns the members with their tags and checks. Fails at once if the daemon is not ready.
    public List<CatalogMember> catalogMembers() {
        return catalog(CatalogRequest.newBuilder().setMembers(true), CatalogMessages::members);
    }

    private <T> List<T> catalog(CatalogRequest.Builder request, Function<CatalogReply, List<T>> decode) {
        try (CatalogReader reader = new CatalogReader(daemon.open(), request)) {
            return reader.next(decode);
        }
    }

    /// Returns the [#instances] of a service, and again after each change. It reconnects like [#watch].
    ///
    /// @param others other daemons of the same cluster
    public ServiceWatch watchService(String service, Address... others) {
        return ServiceWatch.open(service, nodes(others), daemon.options, message -> {});
    }

    // --- rollouts

    /// Changes keys in stages. The daemon advances the rollout, also when this client is closed.
    public RolloutReport startRollout(RolloutPlan plan) {
        return rolloutClient().start(plan);
    }

    /// Starts a rollout of the values that differ, which their users must test. Follow it with [#awaitRolloutReport].
    public DeployResult deploy(DeployPlan plan) {
        return new LargeDeployment(this, rolloutClient(), plan).deploy(false);
    }

    /// Checks a plan like [#deploy], returns the changes and the chosen hosts, and writes nothing. It needs only the
    /// right `get`.
    public DeployResult planDeployment(DeployPlan plan) {
        return new LargeDeployment(this, rolloutClient(), plan).deploy(true);
    }

    /// Continues a deployment that waits for an approval.
    public RolloutReport approveRollout(String id) {
        return rolloutClient().call(RolloutVerb.APPROVE, id);
    }

    /// Writes the values that a completed rollout has replaced, on all members at once.
    ///
    /// @param message for the history; may be empty
    /// @throws RumorException with [ErrorCode#CONDITION_FAILED] if one of the keys has changed since
    public RolloutReport undoRollout(String id, String message) {
        return rolloutClient().undo(id, message);
    }

    /// @throws RumorException with [ErrorCode#NOT_KNOWN] if the daemon does not have this rollout
    public RolloutReport rollout(String id) {
        return rolloutClient().call(RolloutVerb.STATUS, id);
    }

    /// Returns the open rollouts and those that have ended recently, the newest first.
    public List<RolloutReport> rollouts() {
        return rolloutClient().list();
    }

    /// Ends a rollout. All members show the stable values.
    public RolloutReport abortRollout(String id) {
        return rolloutClient().call(RolloutVerb.ABORT, id);
    }

    /// Continues a paused rollout. The daemon of this client then advances it.
    public RolloutReport resumeRollout(String id) {
        return rolloutClient().call(RolloutVerb.RESUME, id);
    }

    /// Like [#resumeRollout(String)], with a new number of members that may stay silent.
    public RolloutReport resumeRollout(String id, int tolerated) {
        return rolloutClient().resume(id, tolerated);
    }

    /// Makes the new values stable without the remaining stages.
    public RolloutReport promoteRollout(String id) {
        return rolloutClient().call(RolloutVerb.PROMOTE, id);
    }

    /// Waits until a rollout has ended, also while it is paused. Check the result with [RolloutReport#hasSucceeded].
    public RolloutReport awaitRolloutReport(String id) {
        return awaitRolloutReport(id, report -> {});
    }

    /// @param progress receives the current report, each change, each second of the remaining time, and the result, on
    ///     the calling thread
    public RolloutReport awaitRolloutReport(String id, Consumer<? super RolloutReport> progress) {
        return rolloutClient().await(id, progress);
    }

    private RolloutClient rolloutClient() {
        return new RolloutClient(
                daemon.address(), (request, extraTime) -> request(request, extraTime, AnsweredCase.ROLLOUT));
    }

    // --- users and rules

    /// Asks all members which clients use a key or a prefix. This takes up to five seconds if a member is silent.
    public KeyUsage usage(String key, boolean isPrefix) {
        ClientRequest.Builder request = ClientRequest.newBuilder();
        request.getUsageBuilder().setKey(Arguments.required(key, "key")).setPrefix(isPrefix);
        ClientReply reply = clusterRequest(request, AnsweredCase.USAGE);
        return new Contents.OfKeyUsage(
                        key,
                        isPrefix,
                        reply.getUsage().getHostsList().stream()
                                .map(KeyUsage.Host::new)
                                .toList())
                .result();
    }

    /// Makes the members forget that a client has read a key or a prefix, until it reads again. Returns the members
    /// that had such reads, and fails if one can still have them. Needs the right to set all keys of these reads.
    ///
    /// @param host the name of a member; empty for all
    public List<String> forgetReader(String key, boolean isPrefix, String client, String host) {
        ClientRequest.Builder request = ClientRequest.newBuilder();
        request.getForgetBuilder()
                .setKey(Arguments.required(key, "key"))
                .setPrefix(isPrefix)
                .setClient(Arguments.required(client, "client"))
                .setHost(Arguments.required(host, "host"));
        ClientReply reply = clusterRequest(request, AnsweredCase.FORGET);
        return List.copyOf(reply.getForget().getHostsList());
    }

    /// Adds a rule for values, or replaces the one with the same pattern, and lists the existing values that break it.
    /// Changing rules needs the right `admin`.
    public SchemaReport setSchema(SchemaRule rule, String message, Wait wait) {
        return schemaClient().set(rule, message, wait);
    }

    /// Returns the rules for values, sorted by pattern.
    public List<SchemaRule> schemas() {
        return schemaClient().list();
    }

    /// Removes a rule. The result is empty if no rule has exactly this pattern.
    public Optional<Acknowledgement> deleteSchema(String pattern, String message, Wait wait) {
        return schemaClient().delete(pattern, message, wait);
    }

    private SchemaClient schemaClient() {
        return new SchemaClient((request, time) -> request.getSchema().hasWait()
                ? requestWithin(request, time, AnsweredCase.SCHEMA)
                : request(request, time, AnsweredCase.SCHEMA));
    }

    // --- the cluster

    /// Grants, lists and revokes access. This needs the right `admin`.
    public AccessClient access() {
        return new AccessClient(
                daemon.options.credentials(),
                access -> clusterRequest(ClientRequest.newBuilder().setAccess(access), AnsweredCase.ACCESS)
                        .getAccess());
    }

    /// The members of the cluster, ordered by name, including the daemon itself.
    public List<Member> members() {
        ClientRequest.Builder request = ClientRequest.newBuilder().setMembers(MembersRequest.getDefaultInstance());
        return request(request, Duration.ZERO, AnsweredCase.MEMBERS).getMembers().getMembersList().stream()
                .map(Member::new)
                .toList();
    }

    /// Explains why the daemon considers a member present or absent.
    ///
    /// @throws RumorException with [ErrorCode#NOT_KNOWN] if no member has this name
    public MemberDiagnosis diagnose(String member) {
        return new MemberDiagnosis(requestDiagnosis(member));
    }

    /// The public key of a member, for `rumor tail --origin`. Empty without security. Fails like [#diagnose].
    public Optional<String> memberKey(String member) {
        return Optional.of(requestDiagnosis(member).getKey()).filter(key -> !key.isEmpty());
    }

    private DiagnosisReply requestDiagnosis(String member) {
        Arguments.required(member, "member");
        ClientRequest.Builder request = ClientRequest.newBuilder()
                .setDiagnosis(DiagnosisRequest.newBuilder().setName(member));
        ClientReply reply = request(request, Duration.ZERO, AnsweredCase.DIAGNOSIS);
        return reply.getDiagnosis();
    }

    /// Asks all members for their problems. This takes up to five seconds if a member does not answer.
    public DoctorReport doctor() {
        ClientRequest.Builder request = ClientRequest.newBuilder().setDoctor(DoctorRequest.getDefaultInstance());
        ClientReply reply = clusterRequest(request, AnsweredCase.DOCTOR);
        return new DoctorReport(reply.getDoctor());
    }

    /// The name and the tags in the settings of the daemon. Needs no right.
    public LocalHost localHost() {
        return daemon.requests(null).host();
    }

    public Status status() {
        ClientRequest.Builder request = ClientRequest.newBuilder().setStatus(StatusRequest.getDefaultInstance());
        return new Status(request(request, Duration.ZERO, AnsweredCase.STATUS).getStatus());
    }

    /// Returns the versions of the daemon and of its cluster.
    public Versions versions() {
        return new Versions(request(VersionExchange.request(), Duration.ZERO, AnsweredCase.VERSIONS)
                .getVersions());
    }

    /// Returns which members have stored a record, as far as the daemon knows.
    ///
    /// @throws RumorException if the daemon does not know the record, or which members have stored it
    public Receipts receipts(RecordId id) {
        Arguments.required(id, "id");
        ClientRequest.Builder request = ClientRequest.newBuilder().setReceipts(RecordMessages.toProtobuf(id));
        return RecordMessages.fromProtobuf(
                request(request, Duration.ZERO, AnsweredCase.RECEIPTS).getReceipts());
    }

    /// Removes the daemon from the cluster permanently. The daemon stops when the other members have stored all
    /// its records.
    ///
    /// @param within the time limit for the other members to store the records, 1 ms to 24 h
    /// @return the name of the daemon
    /// @throws RumorException if the time limit was exceeded, or if the daemon is not connected to an active
    ///     member; the daemon then remains a member
    public String leave(Duration within) {
        Arguments.required(within, "within");
        LeaveRequest.Builder leave = LeaveRequest.newBuilder().setWithinMs(Math.toIntExact(within.toMillis()));
        return requestWithin(ClientRequest.newBuilder().setLeave(leave), within.plus(DEPARTURE), AnsweredCase.LEAVE)
                .getLeave()
                .getName();
    }

    /// Removes another member that will not return. The other members then no longer keep records for it. If the
    /// evicted daemon is still running, or is started again, it joins as a new member and keeps its records.
    ///
    /// @param force evict the member even if the daemon cannot reach a majority of the members
    /// @return false if too few members have confirmed the eviction. With security, they need the signature of an
    ///     admin token in their access files; otherwise, repeat this call on a majority of them
    /// @throws RumorException if the member is unknown, or if the daemon cannot reach a majority
    public boolean evict(String name, boolean force) {
        Arguments.required(name, "name");
        EvictRequest.Builder evict = EvictRequest.newBuilder().setName(name).setForce(force);
        Credentials credentials = daemon.options.credentials();
        if (credentials != null && !credentials.isLocal()) {
            credentials.load().tokens().forEach(token -> evict.setApproval(approve(token, name)));
        }
        return !evict(evict).getNeedsMajority();
    }

    private ByteString approve(Token token, String name) {
        String origin =
                evict(EvictRequest.newBuilder().setName(name).setPreview(true)).getOrigin();
        // A compromised node must not obtain an approval for another member.
        return origin.startsWith(name + "~")
                ? ByteString.copyFrom(Approval.sign(token, status().cluster(), origin))
                : ByteString.EMPTY;
    }

    private EvictReply evict(EvictRequest.Builder evict) {
        return request(ClientRequest.newBuilder().setEvict(evict), RequestLimits.MAX_WAIT, AnsweredCase.EVICT)
                .getEvict();
    }

    Connector connector() {
        return daemon;
    }

    /// For a request whose answer can depend on other members.
    ClientReply clusterRequest(ClientRequest.Builder request, AnsweredCase expected) {
        return request(request, RequestLimits.MAX_WAIT, expected);
    }

    private ClientReply request(ClientRequest.Builder request, Duration extraTime, AnsweredCase expected) {
        return Connection.checkReply(await(daemon.requests(null).call(request, extraTime)), expected);
    }

    private ClientReply request(ClientRequest.Builder request, Wait wait, AnsweredCase expected) {
        return wait.isLocal()
                ? request(request, Duration.ZERO, expected)
                : requestWithin(request, wait.within(), expected);
    }

    private ClientReply requestWithin(ClientRequest.Builder request, Duration within, AnsweredCase expected) {
        CallDeadline deadline = CallDeadline.after(within);
        return Connection.checkReply(await(daemon.requests(deadline).send(request, deadline)), expected);
    }

    /// Null for [Wait#local], which has no time limit.
    private static CallDeadline deadline(Wait wait) {
        return wait.isLocal() ? null : CallDeadline.after(wait.within());
    }

    static <T> T await(CompletableFuture<T> result) {
        try {
            return result.get();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof RumorException known) {
                throw known;
            }
            throw new IllegalStateException(e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw RumorException.failed("interrupted while waiting for the daemon");
        }
    }

    /// Closes the caches, the flags and the connection. It tries for a second to store the queued purges. It is unknown
    /// whether broadcasts without an acknowledgement were stored.
    @Override
    public void close() {
        caches.close();
        daemon.close();
        openFlags.forEach(Flags::close);
    }
}
