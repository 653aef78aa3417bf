package dev.rumor.rows;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.MeterRegistry;
import org.jspecify.annotations.NullMarked;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

/// The Spring service of FrameworksIT. The package `dev.rumor.frameworks` describes its requests.
@NullMarked
@EnableCaching
@SpringBootApplication
public class RowService {

    public static void main(String[] arguments) {
        SpringApplication.run(RowService.class, arguments);
    }

    @Service
    static class Rows {

        private final JdbcClient database;

        Rows(JdbcClient database) {
            this.database = database;
        }

        @Cacheable(cacheNames = "rows", key = "#p0")
        public String read(int row, long request) {
            return database.sql("select load_row(?)")
                            .param(row)
                            .query(Long.class)
                            .single() + " " + request;
        }

        @Transactional
        @CacheEvict(cacheNames = "rows", key = "#p0")
        public void save(int row, long version) {
            database.sql("update rows set version = ? where id = ?")
                    .params(version, row)
                    .update();
        }
    }

    @RestController
    static class Pages {

        private final Rows rows;
        private final MeterRegistry meters;

        Pages(Rows rows, MeterRegistry meters) {
            this.rows = rows;
            this.meters = meters;
        }

        @GetMapping("/{row}/{request}")
        public String read(@PathVariable("row") int row, @PathVariable("request") long request) {
            return rows.read(row, request);
        }

        @PostMapping("/{row}/{version}")
        public String save(@PathVariable("row") int row, @PathVariable("version") long version) {
            double before = unconfirmedPurges();
            rows.save(row, version);
            return unconfirmedPurges() == before ? "confirmed" : "unconfirmed";
        }

        private double unconfirmedPurges() {
            FunctionCounter counter = meters.find("cache.purges.unconfirmed").functionCounter();
            return counter == null ? 0 : counter.count();
        }
    }
}
