package dev.rumor.spring;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/// The keys that one transaction purges when it ends.
final class PendingPurges implements TransactionSynchronization {

    private final Map<SharedCache, Set<String>> texts = new LinkedHashMap<>();

    /// An inner transaction can have committed the change, and its purge must not wait for a long outer one.
    private boolean wasSuspended;

    static boolean contain(SharedCache cache, String text) {
        Set<String> pending =
                TransactionSynchronizationManager.getResource(PendingPurges.class) instanceof PendingPurges own
                        ? own.texts.get(cache)
                        : null;
        return pending != null && (pending.contains(text) || pending.contains(SharedCache.ALL));
    }

    /// Returns false if the caller must purge now.
    static boolean add(SharedCache cache, String text) {
        PendingPurges pending = join();
        if (pending == null) {
            return false;
        }
        pending.texts.computeIfAbsent(cache, unused -> new HashSet<>()).add(text);
        return !pending.wasSuspended;
    }

    /// Returns null outside a transaction, and in the callbacks that follow its completion.
    static @Nullable PendingPurges join() {
        if (!TransactionSynchronizationManager.isActualTransactionActive()
                || !TransactionSynchronizationManager.isSynchronizationActive()) {
            return null;
        } else if (TransactionSynchronizationManager.getResource(PendingPurges.class) instanceof PendingPurges own) {
            return own;
        }
        PendingPurges pending = new PendingPurges();
        TransactionSynchronizationManager.registerSynchronization(pending);
        TransactionSynchronizationManager.bindResource(PendingPurges.class, pending);
        return pending;
    }

    /// Other callbacks can ask another host to read the new data.
    @Override
    public int getOrder() {
        return HIGHEST_PRECEDENCE;
    }

    @Override
    public void suspend() {
        unbind();
    }

    @Override
    public void resume() {
        wasSuspended = true;
        unbind();
        TransactionSynchronizationManager.bindResource(PendingPurges.class, this);
    }

    /// With JTA, the later callbacks can run on another thread.
    @Override
    public void beforeCompletion() {
        unbind();
    }

    @Override
    public void afterCommit() {
        purge();
    }

    /// A rollback purges too: Spring also reports one if the connection was lost during the commit.
    @Override
    public void afterCompletion(int status) {
        unbind();
        purge();
    }

    private void purge() {
        texts.forEach(SharedCache::purgeNow);
        texts.clear();
    }

    private static void unbind() {
        TransactionSynchronizationManager.unbindResourceIfPossible(PendingPurges.class);
    }
}
