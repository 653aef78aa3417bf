package dev.rumor.broadcasts.consumers;

import dev.rumor.api.NodeException;
import dev.rumor.api.RecordBatch;
import dev.rumor.client.ErrorCode;
import dev.rumor.client.security.TrustedOrigins;
import dev.rumor.client.shared.ReaderText;
import dev.rumor.host.ApiMapper;
import dev.rumor.host.NodeView;
import dev.rumor.host.records.EncodedRecords;
import dev.rumor.protocol.Signatures;
import dev.rumor.protocol.cluster.Member;
import dev.rumor.protocol.links.KnownMembers;
import dev.rumor.protocol.links.KnownMembers.Writer;
import dev.rumor.protocol.log.Run;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Finds the keys of the records of a handler, and compares the origins that it trusts with the members.
///
/// @param signatures empty without security
public record OriginTrust(KnownMembers members, Optional<Signatures> signatures) {

    public static OriginTrust of(NodeView view) {
        return new OriginTrust(view.members(), view.signatures());
    }

    /// See `keys` of `ReadReply` in client.proto. The result completes on another thread, because a batch can have a
    /// thousand signatures.
    public CompletableFuture<List<String>> keysOf(RecordBatch batch) {
        List<EncodedRecords.Range> ranges = batch.records() instanceof EncodedRecords all ? all.ranges() : List.of();
        List<Optional<Writer>> writers = ranges.stream()
                .map(each -> members.writerOf(each.run().origin()))
                .toList();
        Optional<String> ofGap = batch.gap()
                .flatMap(gap -> members.writerOf(ApiMapper.origin(gap.first())))
                .map(writer -> ApiMapper.key(writer.key()));
        return CompletableFuture.supplyAsync(
                () -> {
                    List<String> keys = new ArrayList<>();
                    for (int k = 0; k < ranges.size(); k++) {
                        EncodedRecords.Range range = ranges.get(k);
                        boolean isSameRun = k > 0 && ranges.get(k - 1).run() == range.run();
                        String key = isSameRun ? keys.getLast() : verifiedKey(range.run(), writers.get(k));
                        keys.addAll(Collections.nCopies(Math.toIntExact(range.last() - range.first() + 1), key));
                    }
                    batch.gap().ifPresent(_ -> keys.add(ofGap.orElse("")));
                    return keys;
                },
                Thread::startVirtualThread);
    }

    /// The member list only suggests a key. An origin can have got it after its run was stored, for example with a
    /// change to security, and a new node believes the list of its seed.
    private String verifiedKey(Run run, Optional<Writer> writer) {
        return writer.filter(each ->
                        signatures.isPresent() && signatures.get().isSigned(run.withOrigin(each.origin()), each.key()))
                .map(each -> ApiMapper.key(each.key()))
                .orElse("");
    }

    /// Only a certificate authority protects names. Without security, a name guards against mistakes, and no key
    /// exists.
    ///
    /// @throws NodeException if the handler trusts a name, and the cluster has a secret
    public void check(TrustedOrigins trusted) {
        if (trusted.names().isEmpty()
                || signatures.filter(each -> !each.hasAuthority()).isEmpty()) {
            return;
        }
        List<String> senders = members.all().stream()
                .filter(each -> trusted.matchesName(each.name()))
                .map(each -> each.name() + (each.isEphemeral() ? " needs a data directory" : " has " + keyOf(each)))
                .distinct()
                .toList();
        throw new NodeException(
                ErrorCode.INVALID,
                "cannot trust the origin " + ReaderText.abridge(trusted.names())
                        + ", because any host with the secret can take a name; trust the key that "
                        + "'rumor members NAME' prints on the sender"
                        + (senders.isEmpty() ? "" : " (now " + ReaderText.abridge(senders) + ")"));
    }

    private static String keyOf(Member member) {
        return ApiMapper.key(member.proof().key());
    }

    /// The trusted keys and names that no member has. A pattern can wait for members that come and go.
    List<String> findUnused(TrustedOrigins trusted) {
        Set<String> used = members.all().stream()
                .flatMap(each -> Stream.of(each.name(), keyOf(each)))
                .collect(Collectors.toSet());
        return trusted.all().stream()
                .filter(each -> !each.endsWith("*") && !used.contains(each))
                .toList();
    }
}
