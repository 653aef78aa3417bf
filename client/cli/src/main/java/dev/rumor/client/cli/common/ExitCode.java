package dev.rumor.client.cli.common;

import dev.rumor.client.RumorException;
import java.util.LinkedHashMap;
import java.util.Map;

/// The exit codes of `rumor`.
public enum ExitCode {
    DONE(0, "success"),
    FAILED(1, "failed or refused"),
    USAGE(2, "invalid command line"),
    UNREACHABLE(3, "node unreachable, or connection lost"),
    TIMED_OUT(4, "timeout: no answer, or too few members have stored the records"),
    NOT_FOUND(5, "no such key"),
    CONDITION_FAILED(6, "the key does not have the expected value");

    private final int number;
    private final String meaning;

    ExitCode(int number, String meaning) {
        this.number = number;
        this.meaning = meaning;
    }

    public int number() {
        return number;
    }

    public static ExitCode of(RumorException e) {
        return switch (e.kind()) {
            case FAILED -> FAILED;
            case UNREACHABLE -> UNREACHABLE;
            case TIMED_OUT -> TIMED_OUT;
            case CONDITION_FAILED -> CONDITION_FAILED;
        };
    }

    /// The list in `--help`.
    static Map<String, String> meanings() {
        Map<String, String> meanings = new LinkedHashMap<>();
        for (ExitCode each : values()) {
            meanings.put(" " + each.number, each.meaning);
        }
        return meanings;
    }
}
