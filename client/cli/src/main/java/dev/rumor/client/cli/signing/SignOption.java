package dev.rumor.client.cli.signing;

import static dev.rumor.client.cli.common.CommandBuilder.named;

import dev.rumor.client.ErrorCode;
import dev.rumor.client.RumorException;
import dev.rumor.client.cli.common.CommandBuilder;
import dev.rumor.client.cli.common.NodeOptions;
import dev.rumor.client.cli.formats.ImportSource;
import dev.rumor.client.security.SignerFile;
import dev.rumor.client.security.SigningKey;
import dev.rumor.client.security.Token;
import dev.rumor.client.text.UserText;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;

/// The options `--sign` and `--sign-with` of `import` and `deploy`.
@NullMarked
public final class SignOption {

    private boolean isSet;
    private @Nullable Path keyFile;

    public CommandBuilder addTo(CommandBuilder command) {
        return command.flag(
                        "--sign",
                        "Sign the input with your token, as the whole set of keys below --prefix.",
                        on -> isSet = on)
                .option(
                        named("--sign-with", "FILE", "Like --sign, but with a key from 'rumor token --signer'."),
                        UserText::path,
                        file -> keyFile = file);
    }

    /// Returns nothing without the options.
    public Optional<InputSigner> signer(ImportSource source, NodeOptions node, CommandSpec spec, Consumer<String> log) {
        if (!isSet && keyFile == null) {
            return Optional.empty();
        }
        if (!source.prefix().endsWith("/")) {
            throw new ParameterException(spec.commandLine(), "--sign needs a --prefix that ends with /");
        }
        try {
            SigningKey key = keyFile == null ? Token.read(tokenFile(node, spec)).key() : SignerFile.read(keyFile);
            return Optional.of(new InputSigner(source, key, log));
        } catch (IOException e) {
            throw RumorException.of(ErrorCode.DENIED, e.getMessage());
        }
    }

    /// A forgotten option must not replace a trusted signature with that of a host.
    private static Path tokenFile(NodeOptions node, CommandSpec spec) {
        return node.tokenFile()
                .orElseThrow(() -> new ParameterException(
                        spec.commandLine(),
                        "--sign needs the token of a signer in --token-file or RUMOR_TOKEN_FILE, or a key in "
                                + "--sign-with; it uses neither a certificate nor the local token of a daemon"));
    }
}
