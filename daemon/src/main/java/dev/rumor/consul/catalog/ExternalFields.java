package dev.rumor.consul.catalog;

import dev.rumor.api.Catalog;
import dev.rumor.api.ExternalNode;
import dev.rumor.client.CatalogMember;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Looks up the fields that only the rows of external nodes have.
///
/// @param catalog the source of the rows; null if all belong to members
record ExternalFields(@Nullable Catalog catalog) {

    static final ExternalFields NONE = new ExternalFields(null);

    Optional<ExternalNode> node(CatalogMember member) {
        return catalog != null && member.isExternal() ? catalog.externalNode(member.name()) : Optional.empty();
    }

    /// A JSON object. It is empty for the check of a member, whose definition is private.
    String definition(CheckRow row) {
        return catalog != null && row.state().kind().equals(ExternalNode.Check.KIND)
                ? catalog.externalCheck(row.node(), row.state().id())
                        .map(ExternalNode.Check::definition)
                        .orElse("{}")
                : "{}";
    }
}
