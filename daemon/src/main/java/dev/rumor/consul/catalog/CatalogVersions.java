package dev.rumor.consul.catalog;

import static dev.rumor.consul.index.ContentHash.add;

import dev.rumor.api.ExternalNode;
import dev.rumor.client.CatalogMember;
import dev.rumor.client.CheckState;
import dev.rumor.client.ServiceInstance;
import dev.rumor.consul.index.ContentVersion;
import dev.rumor.consul.index.Numbering;
import dev.rumor.consul.index.PortableNumbering;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;

/// Finds the indexes of the rows of one result. The time of the write is part of each hash, so a row that was
/// removed and registered again counts as changed.
record CatalogVersions(Numbering numbering, long query) {

    private static final int NODE = 1;
    private static final int INSTANCE = 2;
    private static final int CHECK = 3;
    private static final int PRESUMED_CHECK = 4;

    ContentVersion ofNode(CatalogMember member, Optional<ExternalNode> external) {
        int content = Objects.hash(member.origin(), member.address(), member.tags(), external);
        return row(add(NODE, member.name()), content, time(member.written(), member.isExternal()));
    }

    ContentVersion ofInstance(ServiceInstance instance) {
        long id = add(add(INSTANCE, instance.member().name()), instance.id());
        return row(
                id,
                Objects.hash(instance.definition(), instance.address()),
                time(instance.written(), instance.member().isExternal()));
    }

    ContentVersion ofCheck(CheckRow check, String definition) {
        CheckState state = check.state();
        long id = add(add(check.isPresumed() ? PRESUMED_CHECK : CHECK, check.node()), state.id());
        return row(
                id,
                Objects.hash(state.status().ordinal(), state.output(), state.notes(), definition),
                time(check.written(), state.kind().equals(ExternalNode.Check.KIND)));
    }

    ContentVersion ofResult(long hash, Instant written) {
        return numbering.result(query, hash, written);
    }

    /// Of several equal writes of an external row, each daemon keeps the time of the first one that it has seen.
    private Instant time(Instant written, boolean isExternal) {
        return isExternal && numbering == PortableNumbering.INSTANCE ? Instant.EPOCH : written;
    }

    private ContentVersion row(long id, int content, Instant written) {
        return numbering.row(id, add(add(content, written.getEpochSecond()), written.getNano()), written);
    }
}
