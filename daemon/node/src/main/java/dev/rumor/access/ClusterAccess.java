package dev.rumor.access;

import dev.rumor.api.BackgroundWriter;
import dev.rumor.api.NodeException;
import dev.rumor.client.AccessResult;
import dev.rumor.client.ErrorCode;
import dev.rumor.client.security.AccessList;
import dev.rumor.client.security.AccessStatement;
import dev.rumor.client.security.Handshake;
import dev.rumor.client.text.Quantity;
import dev.rumor.keys.history.ChangeLines;
import dev.rumor.keys.history.HistoryOptions;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.Status;
import dev.rumor.protocol.message.Message;
import dev.rumor.protocol.query.MemberQueries;
import dev.rumor.protocol.query.Question;
import dev.rumor.security.KnownClients;
import dev.rumor.security.NodeSecurity;
import dev.rumor.security.StatementIndex;
import dev.rumor.storage.DataDirectory;
import dev.rumor.wire.questions.AccessCodec;
import dev.rumor.wire.questions.AccessCodec.Submission;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// The grants and revocations of a node with security. Runs on the node's event loop.
///
/// A statement belongs to this cluster if it has an id that the files of this node give, or have given. A new node
/// cannot know the former ids, so it accepts any id until it is *settled*: until it has copied the statements of a
/// member, or has its own from an admin or a backup.
///
/// A member that starts again is *returning* until its first exchange, because it can have missed statements.
public final class ClusterAccess {

    private static final int MAX_FORMER_IDS = 64;
    /// A member that is cut off must serve its clients too.
    private static final Duration MAX_RETURN_TIME = Duration.ofSeconds(10);

    /// A member whose disk hangs answers before the question ends.
    private static final Duration SAVE_TIME = MemberQueries.MAX_WAIT.minusSeconds(1);

    private static final Duration LAST_WAIT = Duration.ofSeconds(5);

    /// @param hasKeys whether the node is synchronised with its cluster
    /// @param forged counts and logs the text
    public record Host(
            MemberQueries queries,
            BiConsumer<List<Long>, Message> send,
            ScheduledExecutorService loop,
            Supplier<Status> status,
            BooleanSupplier hasKeys,
            Consumer<String> forged) {}

    private final Host host;
    private final NodeSecurity security;
    private final HistoryOptions options;
    private final StatementSet statements;
    private final StatementSync sync;
    private final BackgroundWriter saver;
    private final Evictions evictions;
    private final SequencedSet<String> clusterIds = new LinkedHashSet<>();
    private final boolean hadFile;

    private volatile Optional<StatementFile> newestFile = Optional.empty();
    private boolean isSettled;
    private boolean isReady;
    /// Whether clients, the disk and the peers still lack a change.
    private boolean hasChanged;
    private long nextExpiryMillis = Long.MAX_VALUE;
    /// Empty after a change.
    private String commonHash = "";

    /// Reads a file, so do not call it on the event loop.
    public ClusterAccess(Host host, NodeSecurity security, HistoryOptions options) throws IOException {
        this.host = host;
        this.security = security;
        this.options = options;
        this.statements = new StatementSet(key -> security.clients().inFile(key), System::currentTimeMillis);
        this.evictions = new Evictions(host.queries(), host.loop(), security::clients);
        this.sync = new StatementSync(statements, new ForSync());
        Optional<Path> directory = options.directory();
        String warning = "cannot save the grants and revocations: {}; this node applies them, and tries again";
        this.saver = new BackgroundWriter(
                BackgroundWriter.newThread("rumor-access"),
                () -> newestFile.orElseThrow().write(directory.orElseThrow()),
                failed -> options.log().warn(warning, DataDirectory.reason(failed)));
        Optional<StatementFile> saved = directory.isPresent() ? StatementFile.read(directory.get()) : Optional.empty();
        hadFile = saved.isPresent();
        saved.ifPresent(file -> {
            isSettled = file.isSettled();
            clusterIds.addAll(file.clusterIds());
            file.statements().forEach(statements::put);
        });
        security.apply(StatementIndex.of(statements.all(), false));
        host.queries().serve(Question.Topic.ACCESS, this::answer);
    }

    /// Call this method after the node has started, and before it accepts connections.
    ///
    /// @param hadNoGrants whether a release without grants has written the data directory
    public void start(boolean hadNoGrants) {
        if (isAlone() && !host.hasKeys().getAsBoolean()) {
            isSettled = false; // a cluster of its own has got seeds
        }
        // The first host of an upgrade finds no member to copy from. It is not settled: a host that comes later can
        // have missed a secret, and must learn the ids of the cluster from the others.
        boolean isUpgraded = !hadFile && hadNoGrants && !isAlone();
        isReady = isSettled || isUpgraded || hadFile && host.hasKeys().getAsBoolean() || hasNothingToCopy();
        hasChanged = !hadFile;
        if (isReady && !isAlone() && security.clients().hasAdmin()) {
            security.beginReturn();
            host.loop().schedule(security::endReturn, MAX_RETURN_TIME.toMillis(), TimeUnit.MILLISECONDS);
        }
        filesChanged();
    }

    /// The admins or the ids of the cluster may have changed.
    public void filesChanged() {
        List<String> current = security.clusterIds();
        hasChanged |= !clusterIds.containsAll(current);
        current.forEach(clusterIds::addLast);
        while (clusterIds.size() > current.size() + MAX_FORMER_IDS) {
            clusterIds.removeFirst();
        }
        publish();
        sync.compareAgain();
    }

    /// Call this method every few seconds. It also applies the pages of a pull that has not ended.
    public void check() {
        if (hasChanged || System.currentTimeMillis() >= nextExpiryMillis) {
            publish();
        }
        saver.flush();
    }

    private void publish() {
        statements.removeObsolete(Instant.EPOCH);
        List<AccessStatement> all = statements.all();
        long now = System.currentTimeMillis();
        nextExpiryMillis = all.stream()
                .flatMap(each -> each.expires().stream())
                .mapToLong(Instant::toEpochMilli)
                .filter(each -> each > now)
                .min()
                .orElse(Long.MAX_VALUE);
        commonHash = "";
        security.apply(StatementIndex.of(all, isReady));
        // After a restart, a node could not tell an incomplete copy from a complete one.
        if (hasChanged && isReady && options.directory().isPresent()) {
            newestFile = Optional.of(new StatementFile(isSettled, List.copyOf(clusterIds), all));
            saver.save();
        }
        hasChanged = false;
        sync.announce(isReady, security.clients().hasAdmin());
    }

    // --- members

    /// Call this method before the keys use the link, so that a new node learns in time that it must wait.
    public void linked(long link, String member) {
        sync.linked(link, member, isSettled);
    }

    /// Call this method after the node has handled the event.
    public void eventHandled(Event event) {
        if (event instanceof Event.Received(long link, Message.AccessSync message)) {
            AccessCodec.decodeStep(message.content().bytes())
                    .ifPresentOrElse(
                            step -> sync.received(link, step),
                            () -> host.forged().accept("ignored a malformed message about grants"));
        } else if (event instanceof Event.Disconnected(long link)) {
            sync.unlinked(link);
        }
        if (!isReady && hasNothingToCopy()) {
            isReady = true;
            hasChanged = true;
            publish();
        }
    }

    /// Whether this node has found its cluster, and knows that no member can give it statements.
    private boolean hasNothingToCopy() {
        return !sync.knowsOfReadyMember() && host.hasKeys().getAsBoolean() && (sync.hasHeardAll() || isAlone());
    }

    private boolean isAlone() {
        return host.status().get().members().stream()
                .allMatch(each ->
                        each.member().name().equals(host.queries().self().name()));
    }

    private final class ForSync implements StatementSync.Owner {

        @Override
        public void send(List<Long> links, AccessCodec.Step step) {
            host.send().accept(links, new Message.AccessSync(new Message.Content(AccessCodec.encode(step))));
        }

        @Override
        public void schedule(Duration delay, Runnable task) {
            host.loop().schedule(task, delay.toNanos(), TimeUnit.NANOSECONDS);
        }

        @Override
        public void received(List<AccessStatement> page, String member) {
            add(page.stream().filter(statements::isNews).toList(), !isSettled, member);
        }

        @Override
        public void caughtUp() {
            if (!isSettled && security.clients().hasAdmin()) {
                settle();
            }
            if (hasChanged) {
                publish();
            }
            security.endReturn();
        }
    }

    private void settle() {
        hasChanged |= !isSettled;
        isSettled = true;
        isReady = true;
    }

    /// Returns the first refusal. A forgery ends the list, so that it costs only one verification.
    private Optional<Receipt> add(List<AccessStatement> offered, boolean isFirstCopy, String sender) {
        Optional<Receipt> first = Optional.empty();
        for (AccessStatement each : offered) {
            Optional<Receipt> refusal = statements.refusal(each, clusterIds, isFirstCopy);
            first = first.or(() -> refusal);
            if (refusal.isEmpty()) {
                put(each);
            } else if (refusal.get() == Receipt.FORGED) {
                host.forged()
                        .accept("ignored a statement about '" + each.name() + "' from " + sender
                                + ": its signature is invalid");
                break;
            }
        }
        return first;
    }

    private void put(AccessStatement verified) {
        if (statements.isNews(verified)) {
            statements.put(verified);
            hasChanged = true;
            if (options.logsChanges() && isSettled) {
                ChangeLines.log(verified, security.clients().signerName(verified), options.log());
            }
        }
    }

    private void answer(byte[] question, Consumer<byte[]> reply) {
        AccessCodec.decodeSubmission(question)
                .ifPresent(submission -> receive(submission)
                        .thenAcceptAsync(receipt -> reply.accept(new byte[] {(byte) receipt.ordinal()}), host.loop()));
    }

    private CompletableFuture<Receipt> receive(Submission submission) {
        if (!security.clients().hasFile()) {
            if (security.hasAuthority() && submission.statements().stream().anyMatch(AccessStatement::revokesNode)) {
                return CompletableFuture.completedFuture(Receipt.ACCEPTS_NODE);
            }
            // It accepts no token, so no right can remain here by mistake.
            boolean isNewGrant = submission.revokedName().isEmpty()
                    && submission.statements().stream().allMatch(AccessStatement::isFirstGrant);
            return CompletableFuture.completedFuture(isNewGrant ? Receipt.NO_FILE : Receipt.SAVED);
        }
        Optional<Receipt> refusal = add(submission.statements(), false, "a member");
        if (hasChanged) {
            publish();
        }
        String name = submission.revokedName();
        if (refusal.isPresent() || !isReady) {
            return CompletableFuture.completedFuture(refusal.orElse(Receipt.NOT_READY));
        } else if (!name.isEmpty()
                && security.clients().rows(name, List.of()).stream().anyMatch(AccessList.Row::isCurrentToken)) {
            return CompletableFuture.completedFuture(Receipt.OTHER_TOKEN);
        }
        return saver.flush()
                .thenApply(problem -> problem.isEmpty() ? Receipt.SAVED : Receipt.UNSAVED)
                .completeOnTimeout(Receipt.UNSAVED, SAVE_TIME.toMillis(), TimeUnit.MILLISECONDS);
    }

    // --- clients

    /// Adds the statements of a client, and passes them to all members.
    ///
    /// @throws NodeException if this node refuses one of them; it then adds none
    public void submit(Submission submission, Consumer<AccessResult> done) {
        List<AccessStatement> offered = submission.statements();
        for (AccessStatement each : offered) {
            statements.refusal(each, clusterIds, false).ifPresent(refusal -> {
                throw new NodeException(
                        refusal == Receipt.FULL ? ErrorCode.QUOTA : ErrorCode.INVALID,
                        "cannot change the access of '" + each.name() + "': this node " + refusal.reason);
            });
        }
        statements.removeObsolete(offered.getFirst().time());
        if (offered.stream().anyMatch(statements::exceedsLimit)) {
            throw new NodeException(
                    ErrorCode.QUOTA,
                    "the cluster has reached its limit of " + Quantity.number(StatementSet.MAX_STATEMENTS)
                            + " grants and revocations, or " + Quantity.bytes(StatementSet.MAX_BYTES)
                            + "; only an expired grant frees its place, after 30 days");
        }
        settle();
        offered.forEach(this::put);
        // This node applies them in its own answer. So the members get the question first, and need not pull.
        host.queries().ask(new ReceiptQuestion(submission, host.queries(), done));
    }

    /// @throws NodeException if the node knows that it lacks statements
    public List<AccessStatement> forBackup() {
        if (security.awaitsGrants()) {
            throw new NodeException(ErrorCode.NOT_READY, Handshake.NOT_READY);
        } else if (!security.clients().hasAdmin() && sync.differsFromReadyMember()) {
            throw new NodeException(
                    ErrorCode.NOT_READY,
                    "the backup would lack the grants and revocations, because this node has no admin in an access"
                            + " file; use another node");
        }
        return statements.all();
    }

    public Evictions evictions() {
        return evictions;
    }

    /// See [NodeSecurity#revokedNodes].
    public Set<String> revokedNodes() {
        return security.revokedNodes();
    }

    public KnownClients clients() {
        return security.clients();
    }

    /// See [StatementSet#commonHash]. Empty until the node is ready.
    public String commonHash() {
        if (commonHash.isEmpty() && isReady) {
            commonHash = statements.commonHash();
        }
        return commonHash;
    }

    /// The used part of the limit.
    public double usage() {
        return statements.usage();
    }

    public boolean cannotSave() {
        return saver.hasFailed();
    }

    /// Waits for the last write. Do not call it on the event loop.
    public void awaitEnd() {
        saver.close(saver.hasFailed());
        BackgroundWriter.await(saver.ended(), LAST_WAIT);
    }
}
