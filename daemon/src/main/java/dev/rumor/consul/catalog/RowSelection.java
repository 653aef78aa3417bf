package dev.rumor.consul.catalog;

import dev.rumor.api.Catalog;
import dev.rumor.client.CatalogMember;
import dev.rumor.client.ErrorCode;
import dev.rumor.client.ServiceInstance;
import dev.rumor.consul.query.ConsulRequest;
import dev.rumor.consul.syntax.FilterParser;
import dev.rumor.consul.syntax.GoSyntax;
import dev.rumor.consul.syntax.JsonShape;
import dev.rumor.http.HttpError;
import dev.rumor.http.Worker;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// The parameters that select and order the rows of a result.
///
/// @param name the end of the path
/// @param nodeMeta each has the form `NAME:VALUE`
public record RowSelection(
        String name, List<String> tags, List<String> nodeMeta, String passing, String near, String filter) {

    private static final int MAX_FILTER_SECONDS = 5;

    public static RowSelection of(ConsulRequest request) {
        return new RowSelection(
                request.name(),
                request.parameters("tag"),
                request.parameters("node-meta"),
                request.has("passing") ? request.parameter("passing") : "false",
                request.parameter("near"),
                request.parameter("filter"));
    }

    /// A slow filter must not delay the clients that have none.
    public Worker worker() {
        return filter.isEmpty() ? Worker.RESPONSES : Worker.FILTERS;
    }

    boolean wantsOnlyPassing() {
        return passing.isEmpty() || GoSyntax.flag("passing", passing);
    }

    boolean hasNodeMeta(CatalogMember member) {
        return nodeMeta.stream().map(pair -> pair.split(":", 2)).allMatch(pair -> {
            String value = pair.length == 2 ? pair[1] : "";
            return value.equals(CatalogShapes.nodeMeta(member).get(pair[0]));
        });
    }

    boolean hasTags(ServiceInstance instance) {
        return tags.stream()
                .allMatch(tag -> instance.definition().tags().stream().anyMatch(tag::equalsIgnoreCase));
    }

    /// Rumor measures no distances, so `near` only moves that node to the front.
    <T> Comparator<T> byNode(Catalog catalog, Function<T, String> node) {
        String first = near.equals("_agent") ? catalog.self().name() : near;
        return Comparator.comparing((T row) -> !node.apply(row).equalsIgnoreCase(first))
                .thenComparing(node, String.CASE_INSENSITIVE_ORDER);
    }

    /// Validates the filter also if there are no rows. It can be slow, so it must not run on the event loop.
    public <T> List<T> filtered(JsonShape<T> shape, Stream<T> rows) {
        if (filter.isEmpty()) {
            return rows.toList();
        }
        Predicate<T> matches = FilterParser.parse(filter, shape);
        long start = System.nanoTime();
        List<T> selected = new ArrayList<>();
        rows.forEachOrdered(row -> {
            if (System.nanoTime() - start > TimeUnit.SECONDS.toNanos(MAX_FILTER_SECONDS)) {
                throw new HttpError(
                        ErrorCode.OVERLOADED, "the filter ran for more than " + MAX_FILTER_SECONDS + " s; simplify it");
            }
            if (matches.test(row)) {
                selected.add(row);
            }
        });
        return selected;
    }
}
