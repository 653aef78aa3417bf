package dev.rumor.security;

import dev.rumor.client.AccessEntry;
import dev.rumor.client.security.AccessList;
import dev.rumor.client.security.AccessList.Row;
import dev.rumor.client.security.AccessStatement;
import dev.rumor.client.security.Encoding;
import dev.rumor.client.security.Handshake;
import dev.rumor.client.security.Rights;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Decides about clients with the access file and the statements of one moment. A revocation precedes the file, and
/// the file precedes a grant. The local token is not a part of this class, so nothing can revoke it.
@NullMarked
public final class KnownClients {

    private static final Set<Rights.Action> WRITING =
            Set.of(Rights.Action.SET, Rights.Action.DEPLOY, Rights.Action.ADMIN);

    private final AccessRules file;
    private final StatementIndex statements;
    private final boolean acceptsCertificates;
    private final boolean isReturning;

    KnownClients(AccessRules file, StatementIndex statements, boolean acceptsCertificates, boolean isReturning) {
        this.file = file;
        this.statements = statements;
        this.acceptsCertificates = acceptsCertificates;
        this.isReturning = isReturning;
    }

    public boolean hasFile() {
        return file != AccessRules.NONE;
    }

    public boolean isReady() {
        return statements.isReady();
    }

    public Collection<AccessStatement> statements() {
        return statements.bySubject().values();
    }

    /// Ignores revocations.
    public Optional<Rights> inFile(String key) {
        return file.ofKey(key);
    }

    public Optional<AccessStatement> revocation(String subject) {
        return Optional.ofNullable(statements.bySubject().get(subject)).filter(AccessStatement::isRevocation);
    }

    boolean isRevoked(String subject) {
        AccessStatement statement = statements.bySubject().get(subject);
        return statement != null && statement.isRevocation();
    }

    boolean isAdmin(String key) {
        return isAdminInFile(key) && !isRevoked(key);
    }

    private boolean isAdminInFile(String key) {
        return file.ofKey(key).filter(Rights::isAdmin).isPresent();
    }

    /// Whether the file says that other hosts lack this client.
    public boolean isOnlyHere(String key) {
        return file.ofKey(key).filter(each -> isOnlyHere(each.name(), key)).isPresent();
    }

    private boolean isOnlyHere(String name, String subject) {
        return file.isLocal(name) || file.isLocal(subject);
    }

    /// The keys of the admin tokens in the file. Ignores revocations.
    public List<String> adminsInFile() {
        return file.namesByKey().keySet().stream().filter(this::isAdminInFile).toList();
    }

    /// Without an admin, a node can verify no statement.
    public boolean hasAdmin() {
        return file.namesByKey().keySet().stream().anyMatch(this::isAdmin);
    }

    public boolean isByAdmins(AccessStatement statement) {
        for (String each : statement.signers()) {
            if (!isAdmin(each)) {
                return false;
            }
        }
        return true;
    }

    Optional<Rights> ofKey(String key) {
        return isRevoked(key)
                ? Optional.empty()
                : file.ofKey(key).or(() -> granted(statements.bySubject().get(key)));
    }

    Optional<Rights> ofBearerHash(String hash) {
        Optional<String> key = file.keyOfBearerHash(hash);
        return key.isPresent()
                ? ofKey(key.get())
                : granted(statements.byBearerHash().get(hash));
    }

    private Optional<Rights> granted(@Nullable AccessStatement grant) {
        return grant != null && isReady() && state(grant).equals(AccessEntry.ACTIVE)
                ? Optional.of(grant.rights())
                : Optional.empty();
    }

    /// One of the states of [AccessEntry].
    public String state(AccessStatement statement) {
        if (statement.isRevocation()) {
            return AccessEntry.REVOKED;
        } else if (!isByAdmins(statement)) {
            return AccessEntry.ORPHANED;
        }
        return statement.hasExpired(System.currentTimeMillis()) ? AccessEntry.EXPIRED : AccessEntry.ACTIVE;
    }

    /// Whether this node is new, and has not copied the statements yet.
    boolean awaitsGrants() {
        return !isReady() && hasAdmin();
    }

    /// Whether an unknown or expired token may have a grant that this node lacks.
    boolean mayLackGrants() {
        return isReturning || awaitsGrants();
    }

    boolean mayConnect(String name) {
        return mayLackGrants()
                || rows(name, List.of()).stream()
                        .anyMatch(
                                each -> each.name().equals(name) && each.state().equals(AccessEntry.ACTIVE));
    }

    boolean isGranted(Rights client) {
        return statements().stream()
                .anyMatch(each -> !each.isRevocation() && each.rights().equals(client));
    }

    /// Why a token has no rights, as a sentence for the user; empty if it is unknown.
    Optional<String> refusal(String key) {
        if (mayLackGrants() && !isRevoked(key)) {
            return Optional.of(Handshake.NOT_READY);
        }
        return Optional.ofNullable(statements.bySubject().get(key)).map(statement -> switch (state(statement)) {
            case AccessEntry.REVOKED -> "the token was revoked";
            case AccessEntry.EXPIRED -> "the token has expired";
            default -> "the signer of the grant is no longer an admin; see 'rumor access sign'";
        });
    }

    /// The statement itself names the signer only for the time after it has left the file.
    public String signerName(AccessStatement statement) {
        return file.ofKey(statement.signers().getFirst()).map(Rights::name).orElseGet(statement::signerName);
    }

    /// @param name a name or an id; empty for all clients
    /// @return sorted by subject
    public List<Row> rows(String name, List<String> clusterIds) {

        Map<String, Row> rows = new TreeMap<>();
        for (AccessStatement each : statements()) {
            if (name.isEmpty() || name.equals(each.name()) || name.equals(AccessStatement.idOf(each.subject()))) {
                boolean isOutdated = !isByAdmins(each) || !each.isForAny(clusterIds);
                rows.put(each.subject(), Row.of(each, state(each), signerName(each), isOutdated));
            }
        }
        fileRows().stream()
                .filter(each -> name.isEmpty() || name.equals(each.name()) || name.equals(each.id()))
                .forEach(each -> rows.put(each.subject(), each));
        return List.copyOf(rows.values());
    }

    /// The clients of the file that the node accepts. A name without such a token stands for its certificates.
    private List<Row> fileRows() {
        List<Row> rows = new ArrayList<>();
        Set<String> withoutToken = new HashSet<>(acceptsCertificates ? file.names() : Set.of());
        file.namesByKey().forEach((key, name) -> {
            if (!isRevoked(key)) {
                rows.add(Row.ofFile(key, name, file.text(name)));
                withoutToken.remove(name);
            }
        });
        withoutToken.forEach(name -> rows.add(Row.ofFile(AccessList.CERTIFICATES + name, name, file.text(name))));
        return rows;
    }

    /// The clients of the file that can change keys, with these rights, and whether each is meant for only some
    /// hosts.
    public SortedMap<String, Boolean> writers() {
        SortedMap<String, Boolean> writers = new TreeMap<>();
        for (Row row : fileRows()) {
            String name = row.name();
            String rights = file.ofName(name).orElseThrow().rules().stream()
                    .filter(rule -> WRITING.contains(rule.action()))
                    .map(rule ->
                            rule.action() == Rights.Action.ADMIN ? "admin" : rule.action() + " " + rule.text() + "*")
                    .sorted()
                    .distinct()
                    .collect(Collectors.joining(" "));
            if (!rights.isEmpty()) {
                writers.put(name + " (" + row.id() + ") has " + brief(rights), isOnlyHere(name, row.subject()));
            }
        }
        return writers;
    }

    /// A finding has a limited size, and only printable characters.
    private static String brief(String rights) {
        return rights.matches("[ -~]{1,100}")
                ? "'" + rights + "'"
                : "rights with the hash "
                        + Encoding.text(Encoding.hash("rights", Encoding.utf8(rights)))
                                .substring(0, 12);
    }
}
