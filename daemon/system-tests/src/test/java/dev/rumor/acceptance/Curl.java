package dev.rumor.acceptance;

import dev.rumor.deploy.ExternalTool;
import java.util.stream.Stream;

/// Sends requests with curl.
public final class Curl {

    private Curl() {}

    /// Returns the head and the body of the response.
    public static String request(String url, String... options) {
        return withConfiguration("url = \"" + url + "\"", options);
    }

    /// Unlike an argument, the configuration reaches curl as UTF-8 in every locale.
    public static String withConfiguration(String configuration, String... options) {
        Stream<String> common = Stream.of("--disable", "-sSi", "--noproxy", "*", "--config", "-");
        return ExternalTool.required("curl")
                .run(configuration, Stream.concat(common, Stream.of(options)).toArray(String[]::new));
    }
}
