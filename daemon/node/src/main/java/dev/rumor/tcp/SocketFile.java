package dev.rumor.tcp;

import dev.rumor.client.security.Encoding;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.epoll.EpollServerDomainSocketChannel;
import io.netty.channel.unix.DomainSocketAddress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import org.jspecify.annotations.NullMarked;

/// Creates the file of a [LocalSocket]. A new socket has the permissions of the umask, and accepts connections at once.
/// It therefore stays in a private directory until only its owner may use it.
@NullMarked
final class SocketFile {

    /// The limit of Linux.
    private static final int MAX_PATH_BYTES = 107;

    /// Replaces the file of a killed node. The file is deleted when the channel closes.
    static Channel bind(ServerBootstrap bootstrap, Path file) throws IOException {
        Path directory = file.resolveSibling("sock.new");
        Path hidden = directory.resolve("s");
        if (Encoding.utf8(hidden.toString()).length > MAX_PATH_BYTES) {
            throw new IOException("the path of a socket can have at most " + MAX_PATH_BYTES + " bytes");
        }
        delete(hidden, directory);
        Files.createDirectory(
                directory, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        ChannelFuture bound =
                bootstrap.channel(EpollServerDomainSocketChannel.class).bind(new DomainSocketAddress(hidden.toFile()));
        try {
            if (!bound.awaitUninterruptibly().isSuccess()) {
                throw new IOException(bound.cause());
            }
            Files.setPosixFilePermissions(hidden, PosixFilePermissions.fromString("rw-------"));
            Files.move(hidden, file, StandardCopyOption.ATOMIC_MOVE);
            bound.channel().closeFuture().addListener(closed -> delete(file));
            return bound.channel();
        } catch (IOException e) {
            bound.channel().close();
            throw e;
        } finally {
            delete(hidden, directory);
        }
    }

    /// Ignores failures, because nobody listens on a remaining file.
    private static void delete(Path... paths) {
        for (Path each : paths) {
            each.toFile().delete();
        }
    }

    private SocketFile() {}
}
