package dev.rumor.spring;

import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.ClassUtils;

/// The transaction of the current thread. These methods also work in an application without spring-tx.
final class Transactions {

    private static final boolean IS_PRESENT = ClassUtils.isPresent(
            "org.springframework.transaction.TransactionManager", Transactions.class.getClassLoader());

    /// A snapshot can be older than a read, and so can a persistence context that stays open for a whole request.
    static boolean canReadOldData() {
        return IS_PRESENT
                && (TransactionSynchronizationManager.isActualTransactionActive()
                        || !TransactionSynchronizationManager.getResourceMap().isEmpty());
    }

    static boolean canReadUncommittedData() {
        return IS_PRESENT
                && TransactionSynchronizationManager.isActualTransactionActive()
                && !TransactionSynchronizationManager.isCurrentTransactionReadOnly();
    }

    static boolean awaitsPurge(SharedCache cache, String text) {
        return IS_PRESENT && PendingPurges.contain(cache, text);
    }

    /// Returns false if the caller must purge now.
    static boolean deferPurge(SharedCache cache, String text) {
        return IS_PRESENT && PendingPurges.add(cache, text);
    }

    private Transactions() {}
}
