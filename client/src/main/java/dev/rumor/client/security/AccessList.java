package dev.rumor.client.security;

import dev.rumor.proto.client.v2.AccessReply;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/// The clients of a node, with everything that an admin needs to sign statements about them.
///
/// @param client the name of the asking client
/// @param rows sorted by subject
@NullMarked
public record AccessList(String cluster, List<String> clusterIds, String client, List<Row> rows) {

    /// No key starts with this character.
    public static final String CERTIFICATES = "~";

    public static final String CERTIFICATE = "certificate";
    public static final String GRANT = "grant";
    public static final String FILE = "file";
    public static final String ACTIVE = "active";
    public static final String EXPIRED = "expired";
    public static final String REVOKED = "revoked";

    private static final int PAGE_BYTES = 512 << 10;

    /// @param isOutdated whether the statement has a former admin or a former id of the cluster
    public record Row(
            String subject,
            String name,
            String rights,
            String state,
            Optional<String> signer,
            Optional<AccessStatement> statement,
            boolean isOutdated) {

        /// The row shows the content of the statement, because an admin confirms the one and signs the other.
        public static Row of(AccessStatement statement, String state, String signer, boolean isOutdated) {
            return new Row(
                    statement.subject(),
                    statement.name(),
                    statement.rightsText(),
                    statement.isRevocation() ? REVOKED : state,
                    Optional.of(signer),
                    Optional.of(statement),
                    isOutdated);
        }

        /// @param subject the key of a token, or [#CERTIFICATES] and the name
        public static Row ofFile(String subject, String name, String rights) {
            return new Row(subject, name, rights, ACTIVE, Optional.empty(), Optional.empty(), false);
        }

        public String id() {
            boolean isName = statement.isEmpty() && subject.startsWith(CERTIFICATES);
            return isName ? CERTIFICATE : AccessStatement.idOf(subject);
        }

        public Optional<Instant> time() {
            return statement.map(AccessStatement::time);
        }

        /// An orphaned grant counts too, because a new signature makes it active.
        public boolean isCurrentToken() {
            return !is(REVOKED) && !is(EXPIRED) && !id().equals(CERTIFICATE);
        }

        public boolean is(String state) {
            return this.state.equals(state);
        }
    }

    /// @param after the last subject of the previous page
    public AccessReply.Builder page(String after) {
        AccessReply.Builder page = AccessReply.newBuilder()
                .setCluster(cluster)
                .addAllClusterIds(clusterIds)
                .setClient(client);
        int bytes = 0;
        for (Row each : rows) {
            if (bytes >= PAGE_BYTES) {
                return page.setMore(true);
            } else if (each.subject().compareTo(after) > 0) {
                AccessReply.Row row = encode(each);
                page.addRows(row);
                bytes += row.getSerializedSize();
            }
        }
        return page;
    }

    private static AccessReply.Row encode(Row row) {
        AccessReply.Row.Builder encoded = AccessReply.Row.newBuilder().setSubject(row.subject());
        row.statement()
                .ifPresentOrElse(
                        statement -> encoded.setStatement(statement.encoded())
                                .setState(row.state())
                                .setSigner(row.signer().orElse(""))
                                .setOutdated(row.isOutdated()),
                        () -> encoded.setName(row.name()).setRights(row.rights()));
        return encoded.build();
    }

    /// @param pages returns the page after a subject
    public static AccessList read(Function<String, AccessReply> pages) {
        List<Row> rows = new ArrayList<>();
        AccessReply page;
        do {
            page = pages.apply(rows.isEmpty() ? "" : rows.get(rows.size() - 1).subject());
            page.getRowsList().forEach(each -> rows.add(decode(each)));
        } while (page.getMore());
        return new AccessList(page.getCluster(), page.getClusterIdsList(), page.getClient(), rows);
    }

    private static Row decode(AccessReply.Row row) {
        return row.getStatement().isEmpty()
                ? Row.ofFile(row.getSubject(), row.getName(), row.getRights())
                : Row.of(
                        new AccessStatement(row.getStatement().toByteArray()),
                        row.getState(),
                        row.getSigner(),
                        row.getOutdated());
    }
}
