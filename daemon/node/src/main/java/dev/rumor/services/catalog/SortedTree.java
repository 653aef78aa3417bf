package dev.rumor.services.catalog;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// An immutable sorted map. A change copies only one path of an AVL tree, so successive catalogues share the rest.
@NullMarked
record SortedTree<K extends Comparable<K>, V>(@Nullable Node<K, V> root) {

    record Node<K, V>(
            K key,
            V value,
            @Nullable Node<K, V> left,
            @Nullable Node<K, V> right,
            int height) {

        Node<K, V> over(@Nullable Node<K, V> newLeft, @Nullable Node<K, V> newRight) {
            return new Node<>(key, value, newLeft, newRight, 1 + Math.max(heightOf(newLeft), heightOf(newRight)));
        }
    }

    static <K extends Comparable<K>, V> SortedTree<K, V> empty() {
        return new SortedTree<>(null);
    }

    boolean isEmpty() {
        return root == null;
    }

    @Nullable
    V get(K key) {
        Node<K, V> node = root;
        while (node != null) {
            int order = key.compareTo(node.key);
            if (order == 0) {
                return node.value;
            }
            node = order < 0 ? node.left : node.right;
        }
        return null;
    }

    /// The tree must not be empty.
    V first() {
        return leftmost(Objects.requireNonNull(root)).value;
    }

    private Node<K, V> leftmost(Node<K, V> node) {
        return node.left == null ? node : leftmost(node.left);
    }

    /// In the order of the keys.
    List<V> values() {
        List<V> values = new ArrayList<>();
        collect(root, values);
        return Collections.unmodifiableList(values);
    }

    private void collect(@Nullable Node<K, V> node, List<V> values) {
        if (node != null) {
            collect(node.left, values);
            values.add(node.value);
            collect(node.right, values);
        }
    }

    /// @param value null to remove the key
    SortedTree<K, V> with(K key, @Nullable V value) {
        return new SortedTree<>(with(root, key, value));
    }

    private @Nullable Node<K, V> with(@Nullable Node<K, V> node, K key, @Nullable V value) {
        if (node == null) {
            return value == null ? null : new Node<>(key, value, null, null, 1);
        }
        int order = key.compareTo(node.key);
        if (order == 0) {
            return value == null ? withoutTop(node) : new Node<>(key, value, node.left, node.right, node.height);
        }
        return order < 0
                ? balance(node, with(node.left, key, value), node.right)
                : balance(node, node.left, with(node.right, key, value));
    }

    private @Nullable Node<K, V> withoutTop(Node<K, V> node) {
        if (node.right == null) {
            return node.left;
        }
        Node<K, V> next = leftmost(node.right);
        return balance(next, node.left, with(node.right, next.key, null));
    }

    /// @param top provides only its key and value
    private Node<K, V> balance(Node<K, V> top, @Nullable Node<K, V> left, @Nullable Node<K, V> right) {
        if (left != null && left.height > heightOf(right) + 1) {
            Node<K, V> inner = left.right;
            return inner != null && inner.height > heightOf(left.left)
                    ? inner.over(left.over(left.left, inner.left), top.over(inner.right, right))
                    : left.over(left.left, top.over(inner, right));
        }
        if (right != null && right.height > heightOf(left) + 1) {
            Node<K, V> inner = right.left;
            return inner != null && inner.height > heightOf(right.right)
                    ? inner.over(top.over(left, inner.left), right.over(inner.right, right.right))
                    : right.over(top.over(left, inner), right.right);
        }
        return top.over(left, right);
    }

    private static int heightOf(@Nullable Node<?, ?> node) {
        return node == null ? 0 : node.height;
    }
}
