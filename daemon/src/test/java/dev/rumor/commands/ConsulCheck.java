package dev.rumor.commands;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.client.cli.common.Stdio;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.assertj.core.api.AbstractStringAssert;

/// The result of `rumor consul check`.
public record ConsulCheck(int code, String output) {

    public static ConsulCheck run(Path directory, Map<String, String> environment, String... options) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        String[] arguments = Stream.concat(Stream.of("consul", "check", directory.toString()), Stream.of(options))
                .toArray(String[]::new);
        int code = RumorCommand.commandLine(Stdio.of(InputStream.nullInputStream(), out, out), environment, arguments)
                .execute(arguments);
        return new ConsulCheck(code, out.toString(UTF_8));
    }

    public AbstractStringAssert<?> endsWithCode(int expected) {
        assertThat(code).as(output).isEqualTo(expected);
        return assertThat(output);
    }
}
