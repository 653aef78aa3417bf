package dev.rumor.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.dao.DataAccessResourceFailureException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.support.DefaultTransactionStatus;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/// Runs with each order of the two interceptors.
@ParameterizedClass
@ValueSource(classes = {TransactionsTest.CacheFirst.class, TransactionsTest.TransactionFirst.class})
class TransactionsTest {

    @EnableCaching(order = 1)
    @EnableTransactionManagement(order = 2)
    static class CacheFirst {}

    @EnableCaching(order = 2)
    @EnableTransactionManagement(order = 1)
    static class TransactionFirst {
        @Bean
        PlatformTransactionManager own(DataSource database) {
            return new DataSourceTransactionManager(database);
        }
    }

    private static ConfigurableApplicationContext context;
    private static int lastKey;

    @Parameter
    Class<?> order;

    private final int key = ++lastKey;
    private final Shop.Rows rows = context.getBean(Shop.Rows.class);
    private final JdbcTemplate database = context.getBean(JdbcTemplate.class);
    private final TransactionTemplate writing = context.getBean(TransactionTemplate.class);
    private final TransactionTemplate reading = new TransactionTemplate(writing.getTransactionManager());

    @BeforeParameterizedClassInvocation
    static void start(Class<?> order) {
        context = Shop.start(order, "--rumor.url=none");
    }

    @AfterParameterizedClassInvocation
    static void stop() {
        context.close();
    }

    @BeforeEach
    void prepare() {
        database.execute("drop table if exists cell; create table cell as select cast('old' as varchar) as text");
        reading.setReadOnly(true);
        reading.setIsolationLevel(TransactionDefinition.ISOLATION_REPEATABLE_READ);
    }

    @AfterEach
    void theThreadKeepsNothing() {
        assertThat(TransactionSynchronizationManager.getResourceMap()).isEmpty();
        assertThat(UnitOfWork.current()).isNull();
    }

    private String select() {
        return database.queryForObject("select text from cell", String.class);
    }

    private void update() {
        database.update("update cell set text = 'new'");
    }

    private String find() {
        return find(false);
    }

    private String find(boolean sync) {
        return sync ? rows.findOnce(key, this::select) : rows.find(key, this::select);
    }

    private String findElsewhere() {
        return CompletableFuture.supplyAsync(this::find).join();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aWriterSeesItsChangeAndOthersSeeItAfterTheCommit(boolean clears) {
        Runnable purge = clears ? rows::clear : () -> rows.evict(key);
        find();
        writing.executeWithoutResult(status -> {
            update();
            purge.run();
            assertThat(List.of(find(false), find(true))).containsOnly("new");
            assertThat(findElsewhere()).isEqualTo("old");
        });
        assertThat(find()).isEqualTo("new");
    }

    @Test
    void anUncommittedValueIsNeverStored() {
        writing.executeWithoutResult(status -> {
            update();
            assertThat(List.of(find(false), find(true))).containsOnly("new");
            status.setRollbackOnly();
        });
        assertThat(find()).isEqualTo("old");
    }

    @Test
    void anEarlyEvictionAlsoRemovesWhatOthersStoreBeforeTheCommit() {
        rows.evictAndSave(key, () -> {
            update();
            assertThat(findElsewhere()).isEqualTo("old");
        });
        assertThat(find()).isEqualTo("new");
    }

    @Test
    void theChangeOfAnInnerTransactionDoesNotWaitForTheOuterOne() {
        find();
        writing.executeWithoutResult(status -> {
            rows.save(key, this::update);
            assertThat(findElsewhere()).isEqualTo("new");
        });
    }

    @Test
    void anInnerTransactionKeepsThePurgesOfTheOuterOne() {
        writing.executeWithoutResult(status -> {
            update();
            rows.evict(key);
            rows.save("other", this::select);
            assertThat(findElsewhere()).isEqualTo("old");
            assertThat(find()).isEqualTo("new");
        });
        assertThat(find()).isEqualTo("new");
    }

    @Test
    @SuppressWarnings("serial")
    void aCommitWithoutAnAnswerPurges() {
        find();
        PlatformTransactionManager failing = new DataSourceTransactionManager(database.getDataSource()) {
            @Override
            protected void doCommit(DefaultTransactionStatus status) {
                super.doCommit(status);
                throw new DataAccessResourceFailureException("connection lost");
            }
        };
        assertThatThrownBy(() -> new TransactionTemplate(failing).executeWithoutResult(status -> {
                    update();
                    rows.evict(key);
                }))
                .hasMessage("connection lost");
        assertThat(find()).isEqualTo("new");
    }

    @ParameterizedTest
    @ValueSource(strings = {"beforeCommit", "afterCommit", "afterCompletion"})
    void aCallbackCanEvict(String phase) {
        find();
        changeWithCallback(phase, () -> rows.evict(key));
        assertThat(find()).isEqualTo("new");
    }

    @Test
    void thePurgePrecedesOtherCallbacks() {
        find();
        List<String> seen = new ArrayList<>();
        writing.executeWithoutResult(status -> {
            changeWithCallback("afterCommit", () -> seen.add(findElsewhere()));
            rows.evict(key);
        });
        assertThat(seen).containsExactly("new");
    }

    private void changeWithCallback(String phase, Runnable callback) {
        writing.executeWithoutResult(status -> {
            update();
            TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                @Override
                public void beforeCommit(boolean readOnly) {
                    reach("beforeCommit");
                }

                @Override
                public void afterCommit() {
                    reach("afterCommit");
                }

                @Override
                public void afterCompletion(int outcome) {
                    reach("afterCompletion");
                }

                private void reach(String reached) {
                    if (reached.equals(phase)) {
                        callback.run();
                    }
                }
            });
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aReadOnlyTransactionFills(boolean sync) {
        reading.execute(status -> find(sync));
        update();
        assertThat(find()).isEqualTo("old");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aSnapshotThatIsOlderThanAPurgeIsNeverStored(boolean sync) {
        reading.executeWithoutResult(status -> {
            select();
            CompletableFuture.runAsync(() -> rows.save(key, this::update)).join();
            assertThat(List.of(find(sync), find(sync), find(sync))).containsOnly("old");
        });
        assertThat(find()).isEqualTo("new");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aPersistenceContextThatIsOlderThanAPurgeIsNeverStored(boolean isInRequest) {
        if (isInRequest) {
            UnitOfWork.begin(this);
        }
        TransactionSynchronizationManager.bindResource("entity manager", "old");
        rows.save(key, this::update);
        for (int attempt = 0; attempt < 3; attempt++) {
            rows.find(key, () -> "old");
            reading.execute(status -> rows.find(key, () -> "old"));
        }
        TransactionSynchronizationManager.unbindResource("entity manager");
        UnitOfWork.end(this);
        assertThat(find()).isEqualTo("new");
    }
}
