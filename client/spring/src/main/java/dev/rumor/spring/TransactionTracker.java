package dev.rumor.spring;

import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.transaction.ReactiveTransactionManager;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;
import org.springframework.transaction.support.AbstractPlatformTransactionManager;

/// Notes the start of each transaction. Spring Boot would add a listener only to its own transaction manager.
final class TransactionTracker implements BeanPostProcessor, TransactionExecutionListener {

    @Override
    public Object postProcessBeforeInitialization(Object bean, String name) {
        if (bean instanceof AbstractPlatformTransactionManager manager) {
            manager.addListener(this);
        } else if (bean instanceof ReactiveTransactionManager) {
            SharedCache.LOG.warn("purges do not wait for the reactive transactions of " + name
                    + "; evict after the commit, or caches can keep old values");
        }
        return bean;
    }

    /// Spring omits the last callback after some failures, so the thread can still have a completed transaction.
    @Override
    public void beforeBegin(TransactionExecution transaction) {
        UnitOfWork outer = UnitOfWork.current();
        if (outer == null || outer.owner() instanceof TransactionExecution earlier && earlier.isCompleted()) {
            UnitOfWork.begin(transaction);
        }
    }

    @Override
    public void afterBegin(TransactionExecution transaction, @Nullable Throwable failure) {
        if (failure == null) {
            PendingPurges.join();
        } else {
            UnitOfWork.end(transaction);
        }
    }

    @Override
    public void afterCommit(TransactionExecution transaction, @Nullable Throwable failure) {
        UnitOfWork.end(transaction);
    }

    @Override
    public void afterRollback(TransactionExecution transaction, @Nullable Throwable failure) {
        UnitOfWork.end(transaction);
    }
}
