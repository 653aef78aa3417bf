package dev.rumor.state.history;

/// The content of a [Revision]. A large value remains in the store until a reader needs it.
public interface OldValue {

    int length();

    byte[] read();

    record InMemory(byte[] read) implements OldValue {
        @Override
        public int length() {
            return read.length;
        }
    }

    enum None implements OldValue {
        DELETED,
        /// The write had a value that the history does not contain.
        MISSING;

        @Override
        public int length() {
            return 0;
        }

        @Override
        public byte[] read() {
            return new byte[0];
        }
    }
}
