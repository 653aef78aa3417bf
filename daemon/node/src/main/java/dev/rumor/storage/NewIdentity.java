package dev.rumor.storage;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/// Turns a data directory into the empty one of another node. Its records and entries must not reach the cluster,
/// because they have the name and the signature of the member from which it was copied.
@NullMarked
public final class NewIdentity {

    /// Users can keep other files in the directory, such as the secret.
    private static final Pattern DATA = Pattern.compile("(log-\\d+\\.seg|keys\\.db|migration-).*"
            + "|(state|notes|rollouts|history|reserve|usage|restore-mark|access-statements|consumers"
            + "|checks\\.(key|state)|https\\.crt)(\\.new)?");

    /// Each clone of an image could otherwise act as the original, or as its admin.
    private static final Pattern CREDENTIALS = Pattern.compile("(https\\.key|identity\\.key|local\\.token)(\\.new)?");

    private NewIdentity() {}

    /// Whether the directory has a subdirectory from [#create].
    public static boolean hasFormerData(Path directory) {
        try {
            return Disk.of(directory).fileNames().stream().anyMatch(name -> name.startsWith("former-"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// After a crash, the directory is refused until this method has run again.
    ///
    /// @return a new subdirectory with the former files, which can contain writes that no member has
    public static Path create(DataDirectory directory, String name) throws IOException {
        Path path = directory.path();
        IdentityFile mark = new IdentityFile(path);
        mark.refuse("");
        Path former = Files.createTempDirectory(path, "former-" + directory.name() + "-");
        new IdentityFile(former).refuse("");
        Disk.of(former).replace(DataDirectory.NODE_FILE, Files.readAllBytes(path.resolve(DataDirectory.NODE_FILE)));
        for (String file : directory.disk().fileNames()) {
            if (CREDENTIALS.matcher(file).matches()) {
                Files.delete(path.resolve(file));
            } else if (DATA.matcher(file).matches()) {
                Files.move(path.resolve(file), former.resolve(file));
            }
        }
        Disk.of(former).sync();
        DataDirectory.writeNodeFile(path, name);
        mark.delete();
        return former;
    }
}
