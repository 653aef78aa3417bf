package dev.rumor.usage;

import dev.rumor.api.Batches;
import dev.rumor.api.KeyBatch;
import dev.rumor.api.Principal;
import dev.rumor.client.KeyEvent;
import dev.rumor.client.KeyValue;
import dev.rumor.client.security.Rights;
import dev.rumor.keys.watch.StagedKeys;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Notes the reads of a client that uses the values. A prefix counts only as far as the client may get it.
///
/// @param receipts gets each value of the client that can be staged
record ProgramReads(UsageTable table, Consumer<KeyValue> receipts, Set<OpenRead> open, String name, Principal client)
        implements ReadNotes {

    @Override
    public void got(String key, @Nullable KeyValue value, StagedKeys staged) {
        table.note(new Interest(name, key, false), SeenValues.of(value));
        KeyValue shown = staged.find(key);
        if (shown != null) {
            received(shown);
        }
    }

    @Override
    public Iterator<KeyValue> listed(String prefix, StagedKeys staged, Iterator<KeyValue> values) {
        note(prefix);
        visible(prefix, staged).forEach(this::received);
        return new Iterator<>() {
            private final SeenValues.Builder seen = new SeenValues.Builder();

            @Override
            public boolean hasNext() {
                boolean hasNext = values.hasNext();
                if (!hasNext) {
                    noteEnd(prefix, seen.build());
                }
                return hasNext;
            }

            @Override
            public KeyValue next() {
                KeyValue next = values.next();
                seen.add(next);
                return next;
            }
        };
    }

    @Override
    public void listedNames(String prefix, StagedKeys staged) {
        note(prefix);
        visible(prefix, staged).filter(KeyValue::isDeleted).forEach(this::received);
    }

    @Override
    public void blocked(String key, boolean isPrefix, CompletableFuture<?> until) {
        OpenRead read = new OpenRead(() -> isPrefix ? interests(key) : List.of(new Interest(name, key, false)), true);
        open.add(read);
        until.whenComplete((result, failure) -> {
            read.interests.get().forEach(table::noteEndOfBlockedQuery);
            open.remove(read);
        });
    }

    @Override
    public Batches<KeyBatch> watched(Watch watch, Supplier<StagedKeys> staged, Batches<KeyBatch> batches) {
        watch.prefixes().forEach(this::note);
        return new NotedBatches(watch, staged, batches);
    }

    private void received(KeyValue value) {
        receipts.accept(value);
    }

    private List<Interest> interests(String prefix) {
        return Interest.ofPrefix(name, prefix, client.rights()).stream()
                .filter(each -> !each.ignores(each.key()))
                .toList();
    }

    private void note(String prefix) {
        interests(prefix).forEach(each -> table.note(each, null));
    }

    private void noteEnd(String prefix, SeenValues seen) {
        List<Interest> parts = interests(prefix);
        if (parts.size() == 1) {
            table.noteEndOfList(parts.getFirst(), seen);
        }
    }

    private Stream<KeyValue> visible(String prefix, StagedKeys staged) {
        return staged.withPrefix(prefix).filter(each -> client.rights().allows(Rights.Action.GET, each.key()));
    }

    private final class NotedBatches implements Batches<KeyBatch> {
        private final Watch watch;
        private final Supplier<StagedKeys> staged;
        private final Batches<KeyBatch> source;
        private final OpenRead read;
        private final SeenValues.Builder seen = new SeenValues.Builder();
        private StagedKeys noted = StagedKeys.NONE;
        private volatile boolean isLive;

        NotedBatches(Watch watch, Supplier<StagedKeys> staged, Batches<KeyBatch> source) {
            this.watch = watch;
            this.staged = staged;
            this.source = source;
            this.read = new OpenRead(
                    () -> watch.prefixes().stream()
                            .flatMap(prefix -> interests(prefix).stream())
                            .toList(),
                    false);
            if (watch.follows()) {
                open.add(read);
                read.interests.get().forEach(table::noteStillOpen);
            }
        }

        @Override
        public void next(Consumer<KeyBatch> receiver) {
            read.isWaiting = isLive;
            source.next(batch -> {
                read.isWaiting = false;
                batch.events().forEach(this::pass);
                if (batch.isLast()) {
                    end();
                }
                receiver.accept(batch);
            });
        }

        private void pass(KeyEvent event) {
            isLive = event instanceof KeyEvent.Live;
            boolean isList = !watch.follows() && !watch.hasCursor();
            if (event instanceof KeyEvent.Changed(KeyValue value)) {
                received(value);
                if (isList) {
                    seen.add(value);
                }
            } else if (isLive && isList) {
                noteEnd(watch.prefixes().getFirst(), seen.build());
            }
            // A snapshot has no event for a deletion, nor for a value that the cursor of the request contains.
            if (isLive && noted != staged.get()) {
                noted = staged.get();
                watch.prefixes().stream()
                        .flatMap(prefix -> visible(prefix, noted))
                        .forEach(ProgramReads.this::received);
            }
        }

        private void end() {
            if (open.remove(read)) {
                read.interests.get().forEach(table::noteEndOfWatcher);
            }
        }

        @Override
        public boolean isPermitted() {
            return source.isPermitted();
        }

        @Override
        public void close() {
            end();
            source.close();
        }
    }
}
