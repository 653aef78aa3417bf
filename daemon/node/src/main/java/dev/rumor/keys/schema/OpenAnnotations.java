package dev.rumor.keys.schema;

import com.networknt.schema.annotation.Annotation;
import com.networknt.schema.annotation.Annotations;
import com.networknt.schema.path.NodePath;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;

/// Records which names and items were evaluated, but only for the current element and its parents.
/// `unevaluatedProperties` and `unevaluatedItems` never ask for an element that the validator has left.
final class OpenAnnotations extends Annotations {
    private static final long FIXED_BYTES = 300;
    private static final long NAME_BYTES = 60;

    private record Counted(NodePath place, long bytes) {}

    private final Deque<Counted> open = new ArrayDeque<>();
    private final MemoryBudget memory = new MemoryBudget("unevaluatedProperties or unevaluatedItems");

    @Override
    public void put(Annotation annotation) {
        NodePath place = annotation.getInstanceLocation();
        while (!open.isEmpty() && !place.startsWith(open.getLast().place())) {
            Counted left = open.removeLast();
            asMap().remove(left.place());
            memory.add(-left.bytes());
        }
        int names = annotation.<Object>getValue() instanceof Collection<?> evaluated ? evaluated.size() : 0;
        long bytes = FIXED_BYTES
                + NAME_BYTES * (names + annotation.getEvaluationPath().getNameCount());
        memory.add(bytes);
        open.addLast(new Counted(place, bytes));
        super.put(annotation);
    }
}
