package dev.rumor.history;

import java.io.IOException;

/// The content of a [Revision]. A large value remains in its file until a reader needs it.
interface OldValue {

    int length();

    byte[] read() throws IOException;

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
