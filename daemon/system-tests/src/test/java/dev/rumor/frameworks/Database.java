package dev.rumor.frameworks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.security.auth.module.UnixSystem;
import dev.rumor.acceptance.Program;
import dev.rumor.deploy.ExternalTool;
import java.nio.file.Path;
import java.util.Map;

/// A PostgreSQL that listens only on a Unix socket, so that each host reaches it whatever happens to the network.
final class Database implements AutoCloseable {

    /// A load returns late, so that purges often overtake one.
    private static final String SCHEMA = """
        create table rows as select generate_series(0, 99) as id, 0::bigint as version;
        create function load_row(wanted bigint) returns bigint language sql
            as 'select version from rows, pg_sleep(0.02) where id = wanted';
        """;

    private static final String SERVER = """
        programs=$(dirname "$(readlink -f "$(command -v postgres)")")
        %s sh -ec '
            "$0/initdb" --pgdata=data --username=postgres --auth=trust --no-locale --encoding=UTF8 --no-sync
            exec "$0/postgres" -D data -k "$PWD" -c listen_addresses= -c fsync=off' "$programs"
        """;

    /// PostgreSQL does not run as root.
    private static final String WITHOUT_ROOT =
            "chgrp 65534 .; chmod 770 .; exec setpriv --reuid=65534 --regid=65534 --clear-groups";

    private final Program server;

    /// @param directory a temporary directory that only the database uses
    Database(Path directory) {
        ExternalTool.required("postgres");
        ExternalTool psql = ExternalTool.required("psql");
        String script = SERVER.formatted(new UnixSystem().getUid() == 0 ? WITHOUT_ROOT : "exec");
        server = Program.start(directory, "sh", "-ec", script);
        await().until(() -> !server.isAlive() || server.errorLines().toString().contains("ready to accept"));
        assertThat(server.isAlive()).as("%s", server.errorLines()).isTrue();
        psql.run(
                SCHEMA,
                "--no-psqlrc",
                "--set=ON_ERROR_STOP=1",
                "-h",
                "" + directory,
                "-p5432",
                "-Upostgres",
                "postgres");
    }

    static Map<String, String> variables(Path directory) {
        return Map.of("PGHOST", "" + directory, "PGPORT", "5432", "PGUSER", "postgres", "PGDATABASE", "postgres");
    }

    @Override
    public void close() {
        server.signal("INT");
        server.exitCode();
    }
}
