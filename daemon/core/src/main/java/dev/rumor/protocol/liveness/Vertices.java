package dev.rumor.protocol.liveness;

import dev.rumor.protocol.cluster.Report;
import dev.rumor.protocol.log.Hash;
import dev.rumor.protocol.log.Origin;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Finds the vertices of a [Graph] by their origins, and by the [ids][Report#id] of their reports. It is a hash table
/// with linear probing, because the entries of a map would double the memory of the graph.
final class Vertices {

    private @Nullable Vertex[] slots = new Vertex[16];
    private int size;

    /// Members choose their origins, but must not be able to choose their slots.
    private final long salt;

    Vertices(long salt) {
        this.salt = salt;
    }

    @Nullable
    Vertex get(Origin origin) {
        return slots[slotOf(origin)];
    }

    Vertex getOrCreate(Origin origin) {
        int slot = slotOf(origin);
        Vertex vertex = slots[slot];
        if (vertex == null) {
            vertex = new Vertex(origin);
            slots[slot] = vertex;
            if (3 * ++size > 2 * slots.length) {
                List<Vertex> all = matching(_ -> true);
                slots = new Vertex[2 * slots.length];
                all.forEach(each -> slots[slotOf(each.origin)] = each);
            }
        }
        return vertex;
    }

    /// The vertex whose report [covers][Report#covers] this id, or null. If several origins have its hash, only the
    /// exact id counts, so that one of them cannot hide the reports of another one.
    @Nullable
    Vertex covering(long id) {
        int hash = Report.originHashOf(id);
        Vertex newer = null;
        int origins = 0;
        for (int slot = home(hash); slots[slot] instanceof Vertex vertex; slot = next(slot)) {
            if (vertex.report != null && vertex.report.id() == id) {
                return vertex;
            }
            newer = vertex.report != null && vertex.report.covers(id) ? vertex : newer;
            origins += vertex.origin.hashCode() == hash ? 1 : 0;
        }
        return origins == 1 ? newer : null;
    }

    /// Whether another origin has the same hash.
    boolean collides(Origin origin) {
        for (int slot = home(origin.hashCode()); slots[slot] instanceof Vertex vertex; slot = next(slot)) {
            if (vertex.origin.hashCode() == origin.hashCode() && !vertex.origin.equals(origin)) {
                return true;
            }
        }
        return false;
    }

    void remove(Vertex vertex) {
        int slot = slotOf(vertex.origin);
        assert slots[slot] == vertex : "the vertex was removed already";
        slots[slot] = null;
        size--;
        // A search ends at the first empty slot, so the following vertices have to close the gap.
        for (slot = next(slot); slots[slot] instanceof Vertex following; slot = next(slot)) {
            slots[slot] = null;
            slots[slotOf(following.origin)] = following;
        }
    }

    List<Vertex> matching(Predicate<Vertex> condition) {
        List<Vertex> found = new ArrayList<>();
        for (Vertex vertex : slots) {
            if (vertex != null && condition.test(vertex)) {
                found.add(vertex);
            }
        }
        return found;
    }

    int size() {
        return size;
    }

    private int slotOf(Origin origin) {
        int slot = home(origin.hashCode());
        while (slots[slot] instanceof Vertex vertex && !vertex.origin.equals(origin)) {
            slot = next(slot);
        }
        return slot;
    }

    private int home(int originHash) {
        return (int) Hash.combine(salt + slots.length, originHash) & slots.length - 1;
    }

    private int next(int slot) {
        return slot + 1 & slots.length - 1;
    }
}
