package dev.rumor.tcp.peers;

import java.security.MessageDigest;
import java.security.MessageDigestSpi;
import java.security.NoSuchAlgorithmException;
import java.security.Provider;
import java.security.Security;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Counts the bytes that one task passes to SHA-256.
@NullMarked
final class HashedBytes extends Provider {

    private static final long serialVersionUID = 1;

    private final transient Thread thread;
    private long count;

    private HashedBytes(Thread thread) {
        super("HashedBytes", "1", "SHA-256 with a counter");
        this.thread = thread;
    }

    /// The task gets a new thread, because a thread keeps its instance of SHA-256.
    static long of(Callable<?> task) throws Exception {
        FutureTask<?> result = new FutureTask<>(task);
        HashedBytes provider = new HashedBytes(new Thread(result));
        Security.insertProviderAt(provider, 1);
        try {
            provider.thread.start();
            result.get();
            return provider.count;
        } finally {
            Security.removeProvider(provider.getName());
        }
    }

    @Override
    public @Nullable Service getService(String type, String algorithm) {
        if (!Thread.currentThread().equals(thread) || !algorithm.equals("SHA-256")) {
            return null;
        }
        return new Service(this, type, algorithm, Counter.class.getName(), null, null) {
            @Override
            public Object newInstance(@Nullable Object parameter) throws NoSuchAlgorithmException {
                return new Counter(MessageDigest.getInstance(algorithm, Security.getProvider("SUN")));
            }
        };
    }

    private final class Counter extends MessageDigestSpi {
        private final MessageDigest digest;

        Counter(MessageDigest digest) {
            this.digest = digest;
        }

        @Override
        protected void engineUpdate(byte next) {
            engineUpdate(new byte[] {next}, 0, 1);
        }

        @Override
        protected void engineUpdate(byte[] bytes, int offset, int length) {
            count += length;
            digest.update(bytes, offset, length);
        }

        @Override
        protected byte[] engineDigest() {
            return digest.digest();
        }

        @Override
        protected void engineReset() {
            digest.reset();
        }
    }
}
