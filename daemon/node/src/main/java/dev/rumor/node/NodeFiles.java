package dev.rumor.node;

import dev.rumor.access.StatementFile;
import dev.rumor.api.FileProblem;
import dev.rumor.security.SecurityFiles;
import dev.rumor.services.registry.CheckCipher;
import dev.rumor.storage.DataDirectory;
import dev.rumor.storage.RestoreMark;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// Finds the files that would stop the start of a node. It changes nothing, and does not read the records and keys.
@NullMarked
public final class NodeFiles {
    private NodeFiles() {}

    public static List<FileProblem> check(NodeConfig config) {
        List<FileProblem> problems = new ArrayList<>();
        NodeConfig named = config;
        if (config.dataDir().isPresent()) {
            Path directory = config.dataDir().get().toAbsolutePath();
            try {
                if (config.defaultDirectory().isPresent()) {
                    config.defaultDirectory().get().check(directory);
                }
                String owner = DataDirectory.check(directory).orElse(config.name());
                named = config.with(NodeSettings.NAME, nodeName(directory, owner, config));
            } catch (IOException unusable) {
                problems.add(FileProblem.of("the data directory " + directory, unusable));
            }
            problems.addAll(CheckCipher.checkFile(directory));
            if (config.isSecured() && Files.exists(directory.resolve(StatementFile.NAME))) {
                problems.addAll(FileProblem.find(
                        "the file " + directory.resolve(StatementFile.NAME),
                        () -> StatementFile.readChecked(directory)));
            }
            Path mark = directory.resolve(RestoreMark.FILE);
            if (Files.exists(mark)) {
                problems.addAll(FileProblem.find("the file " + mark, () -> RestoreMark.read(directory)));
            }
        }
        if (config.isSecured()) {
            problems.addAll(SecurityFiles.check(named.security(List.of())));
        }
        return problems;
    }

    /// Like [#check], for a node that has started with this configuration.
    static List<FileProblem> checkRunning(NodeConfig config) {
        List<FileProblem> problems = new ArrayList<>(check(config));
        if (config.isSecured()) {
            config.dataDir().map(SecurityFiles::checkIdentity).ifPresent(problems::addAll);
        }
        return problems;
    }

    /// @param owner the name in the data directory
    static String nodeName(Path directory, String owner, NodeConfig config) throws IOException {
        if (config.find(NodeSettings.NAME).isPresent() && !config.name().equals(owner)) {
            throw new IOException("the data directory " + directory + " belongs to node '" + owner + "', not to '"
                    + config.name() + "': omit the name, or use another directory");
        }
        return owner;
    }
}
