package dev.rumor.client.cli.signing;

import dev.rumor.client.ErrorCode;
import dev.rumor.client.RumorException;
import dev.rumor.client.cli.common.CommandBuilder;
import dev.rumor.client.cli.common.NodeOptions;
import dev.rumor.client.cli.formats.ImportSource;
import dev.rumor.client.security.Token;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;

/// The option `--sign` of `import` and `deploy`.
@NullMarked
public final class SignOption {

    private boolean isSet;

    public CommandBuilder addTo(CommandBuilder command) {
        return command.flag(
                "--sign", "Sign the input with your token, as the whole set of keys below --prefix.", on -> isSet = on);
    }

    /// Returns nothing without the option.
    public Optional<InputSigner> signer(ImportSource source, NodeOptions node, CommandSpec spec, Consumer<String> log) {
        if (!isSet) {
            return Optional.empty();
        }
        if (!source.prefix().endsWith("/")) {
            throw new ParameterException(spec.commandLine(), "--sign needs a --prefix that ends with /");
        }
        // A forgotten option must not replace a trusted signature with that of a host.
        Path file = node.tokenFile()
                .orElseThrow(() -> new ParameterException(
                        spec.commandLine(),
                        "--sign needs the token of a signer in --token-file or RUMOR_TOKEN_FILE; "
                                + "it uses neither a certificate nor the local token of a daemon"));
        try {
            return Optional.of(new InputSigner(source, Token.read(file).key(), log));
        } catch (IOException e) {
            throw RumorException.of(ErrorCode.DENIED, e.getMessage());
        }
    }
}
