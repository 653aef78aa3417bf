package dev.rumor.client;

import dev.rumor.client.internal.Contents;
import dev.rumor.client.security.AccessList;
import dev.rumor.client.security.AccessList.Row;
import dev.rumor.client.security.AccessStatement;
import dev.rumor.client.security.Certificates;
import dev.rumor.client.security.Rights;
import dev.rumor.client.security.StatementSigner;
import dev.rumor.client.security.Token;
import dev.rumor.proto.client.v2.AccessReply;
import dev.rumor.proto.client.v2.AccessRequest;
import java.io.IOException;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Grants and revokes access on all members, see [RumorClient#access]. Each change is signed with the token of the
/// client, which must be an admin in the access files. The id of an [AccessEntry] can replace the name of a client.
///
/// An invalid argument causes an [IllegalArgumentException], and each other failure a [RumorException].
@NullMarked
public final class AccessClient {

    /// A new token. Nothing else has a copy of it.
    ///
    /// @param token the content of a token file
    /// @param bearer the value for HTTP
    public record Granted(String token, String bearer, AccessResult result) {

        @Override
        public String toString() {
            return "Granted[result=" + result + "]";
        }
    }

    private final @Nullable Credentials credentials;
    private final Function<AccessRequest.Builder, AccessReply> exchange;

    AccessClient(@Nullable Credentials credentials, Function<AccessRequest.Builder, AccessReply> exchange) {
        this.credentials = credentials;
        this.exchange = exchange;
    }

    /// The grants, the revocations, and the access file of the node, sorted by name.
    public List<AccessEntry> list() {
        return entries(read("").rows());
    }

    /// The entries of one client.
    public List<AccessEntry> list(String name) {
        return entries(find(name).rows());
    }

    /// @param name must not have an active token
    /// @param rights words such as `deploy shop/ get *`, without `admin`
    public Granted grant(String name, String rights, Optional<Instant> expires) {
        AccessList known = find(name);
        StatementSigner signer = signer(known);
        if (name.equals("local") || known.rows().stream().anyMatch(Row::isCurrentToken)) {
            throw invalid("the name '" + name
                    + "' is in use; choose another one, or use 'rumor access change' or 'rumor access revoke'");
        }
        Token token = Token.generate(name, admin().trust());
        return new Granted(token.encode(), token.bearer(), submit(List.of(signer.grant(token, rights, expires)), ""));
    }

    /// Replaces a grant with a new one for the same token: the active grant, or else the newest that has expired.
    public AccessResult change(String name, String rights, Optional<Instant> expires) {
        return replace(name, (signer, old) -> signer.replace(old, rights, expires));
    }

    /// Like [#change], but keeps the expiry.
    public AccessResult changeRights(String name, String rights) {
        return replace(name, (signer, old) -> {
            if (old.hasExpired(System.currentTimeMillis())) {
                throw invalid("the grant of '" + name + "' has expired; change its expiry too");
            }
            return signer.replace(old, rights, old.expires());
        });
    }

    /// Like [#change], but keeps the rights.
    public AccessResult changeExpiry(String name, Optional<Instant> expires) {
        return replace(name, (signer, old) -> signer.replace(old, old.rightsText(), expires));
    }

    /// The terms that remain come from the statement that the signer verifies, so the node cannot choose them.
    private AccessResult replace(String name, BiFunction<StatementSigner, AccessStatement, AccessStatement> edit) {
        AccessList known = find(name);
        AccessStatement old = grantIn(known, name).statement().orElseThrow();
        return submit(List.of(edit.apply(signer(known), old)), "");
    }

    private static Row grantIn(AccessList known, String name) {
        List<Row> current = known.rows().stream().filter(Row::isCurrentToken).toList();
        if (current.size() > 1) {
            throw invalid("'" + name + "' has " + current.size() + " tokens; use an id from 'rumor access list'");
        }
        Row row = current.stream()
                .findFirst()
                .or(() -> known.rows().stream()
                        .filter(each -> each.is(AccessEntry.EXPIRED))
                        .max(Comparator.comparing(each -> each.time().orElseThrow())))
                .orElseThrow(() -> invalid("'" + name + "' has no grant; see 'rumor access list'"));
        if (row.statement().isEmpty()) {
            throw invalid("'" + name
                    + "' has its rights from the access file; edit that, or revoke the token and grant a new one");
        }
        return row;
    }

    /// Revokes all tokens with this name. Fails for an admin who has signed grants.
    public AccessResult revoke(String name) {
        return revoke(name, signed -> {
            if (signed.stream().anyMatch(each -> !each.state().equals(AccessEntry.REVOKED))) {
                throw invalid("'" + name + "' has signed grants; use revoke(name, keepsGrants) to decide about them");
            }
            return true;
        });
    }

    /// Like [#revoke(String)], but first signs the statements of a revoked admin again.
    ///
    /// @param keepsGrants receives these statements, if there are any. If it returns false, only the
    ///     revocations are signed, and the grants become orphaned. If it throws an exception, nothing changes
    public AccessResult revoke(String name, Predicate<List<AccessEntry>> keepsGrants) {
        AccessList known = find(name);
        StatementSigner signer = signer(known);
        List<Row> tokens = known.rows().stream()
                .filter(each -> !each.id().equals(AccessEntry.CERTIFICATE))
                .toList();
        if (tokens.isEmpty()) {
            throw invalid(
                    name.equals("local")
                            ? "local.token cannot be revoked; delete the file, and restart its daemon"
                            : "this node knows no token of '" + name
                                    + "'; see 'rumor access list', or use --cert for a certificate");
        }
        List<AccessStatement> revocations =
                tokens.stream().map(each -> revocation(each, signer)).toList();
        List<Row> signed = signedBy(tokens);
        boolean keeps = signed.isEmpty() || keepsGrants.test(entries(signed));

        Stream<AccessStatement> renewed = signed.stream()
                .flatMap(each -> each.statement().stream())
                .filter(each -> keeps || each.isRevocation())
                .map(signer::signAgain);
        // Kept grants count at each moment. A stolen token stops before it can sign more.
        return submit(
                (keeps ? Stream.concat(renewed, revocations.stream()) : Stream.concat(revocations.stream(), renewed))
                        .toList(),
                name);
    }

    /// A repetition sends the first revocation again, so that the list keeps its signer and its time.
    private static AccessStatement revocation(Row row, StatementSigner signer) {
        return row.statement()
                .filter(AccessStatement::isRevocation)
                .map(first -> row.isOutdated() ? signer.signAgain(first) : first)
                .orElseGet(() ->
                        signer.revoke(row.subject(), row.name(), row.statement().isEmpty()));
    }

    /// Leaves out orphaned grants, which the revocation of one more signer must not bring back.
    private List<Row> signedBy(List<Row> tokens) {
        List<String> ofFile = tokens.stream()
                .filter(each -> each.statement().isEmpty())
                .map(Row::subject)
                .toList();
        return ofFile.isEmpty()
                ? List.of()
                : read("").rows().stream()
                        .filter(row -> !row.is(AccessEntry.ORPHANED))
                        .filter(row -> row.statement()
                                .filter(each -> !Collections.disjoint(each.signers(), ofFile))
                                .isPresent())
                        .toList();
    }

    /// Revokes each certificate with the key of this one. If it belongs to a node, all members close their links to
    /// this node, remove it, and refuse it from now on. A member with this name and another key remains.
    ///
    /// @param name the client or the node that the certificate must name
    /// @param certificate a PEM file
    public AccessResult revokeCertificate(String name, Path certificate) {
        StatementSigner signer = signer(find(name));
        try {
            X509Certificate first = Certificates.read(certificate).get(0);
            Certificates.Owner owner = Certificates.owner(first);
            if (!owner.name().equals(name)) {
                throw invalid(
                        certificate + " belongs to " + owner + ", not to the " + owner.role() + " '" + name + "'");
            }
            if (owner.role().equals(Certificates.NODE)) {
                return submit(List.of(signer.revokeNode(first, name)), "");
            }
            return submit(List.of(signer.revoke(AccessStatement.subjectOf(first), name, true)), "");
        } catch (IOException | CertificateException unusable) {
            throw invalid("cannot revoke the certificate: " + unusable.getMessage());
        }
    }

    /// Signs the statements of former admins again, and those from before a new secret, authority or cluster name.
    ///
    /// @param confirms receives these statements, if there are any
    /// @return empty if nothing was signed
    public Optional<AccessResult> signAgain(Predicate<List<AccessEntry>> confirms) {
        AccessList known = read("");
        StatementSigner signer = signer(known);
        List<Row> outdated = known.rows().stream().filter(Row::isOutdated).toList();
        if (outdated.isEmpty() || !confirms.test(entries(outdated))) {
            return Optional.empty();
        }
        return Optional.of(submit(
                outdated.stream()
                        .flatMap(each -> each.statement().stream())
                        .map(signer::signAgain)
                        .toList(),
                ""));
    }

    /// Filters again, so that a compromised node cannot answer with the grant of another client.
    private AccessList find(String name) {
        AccessList found = read(Rights.parseName(Arguments.required(name, "name")));
        List<Row> rows = found.rows().stream()
                .filter(each -> each.name().equals(name) || each.id().equals(name))
                .toList();
        return new AccessList(found.cluster(), found.clusterIds(), found.client(), rows);
    }

    private AccessList read(String name) {
        return AccessList.read(
                after -> exchange.apply(AccessRequest.newBuilder().setName(name).setAfter(after)));
    }

    private Token admin() {
        List<Token> tokens =
                credentials == null ? List.of() : credentials.load().tokens();
        return tokens.stream()
                .filter(each -> each.node().isEmpty())
                .findFirst()
                .orElseThrow(() -> RumorException.of(
                        ErrorCode.DENIED,
                        "local.token and certificates cannot sign for other hosts;"
                                + " use --token-file with an admin token of the access file"));
    }

    /// The token limits the ids, so that a compromised node cannot obtain a statement for another secret or authority.
    private StatementSigner signer(AccessList known) {
        Token admin = admin();
        String cluster = admin.trust().cluster().isEmpty()
                ? known.cluster()
                : admin.trust().cluster();
        List<String> ids = admin.trust().clusterIds(cluster).stream()
                .filter(known.clusterIds()::contains)
                .toList();
        if (ids.isEmpty()) {
            throw invalid("the admin token names no secret or authority of this node; use 'rumor token --renew'");
        }
        return new StatementSigner(admin, known.client(), ids);
    }

    private AccessResult submit(List<AccessStatement> statements, String revokedName) {
        Map<String, String> missing = new TreeMap<>();
        boolean isRefused = false;
        int members = 0;
        for (int from = 0; from < statements.size(); from += AccessStatement.MAX_PER_REQUEST) {
            int to = Math.min(statements.size(), from + AccessStatement.MAX_PER_REQUEST);
            AccessRequest.Builder request =
                    AccessRequest.newBuilder().setName(to == statements.size() ? revokedName : "");
            statements.subList(from, to).forEach(each -> request.addStatements(each.encoded()));
            AccessReply reply = exchange.apply(request);
            missing.putAll(reply.getMissingMap());
            isRefused |= reply.getRefused();
            members = reply.getMembers();
        }
        return new Contents.OfAccessResult(members, missing, isRefused).result();
    }

    private static RumorException invalid(String message) {
        return RumorException.of(ErrorCode.INVALID, message);
    }

    private static List<AccessEntry> entries(List<Row> rows) {
        return Contents.OfAccessEntry.results(rows);
    }
}
