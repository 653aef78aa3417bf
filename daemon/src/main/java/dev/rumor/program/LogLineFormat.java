package dev.rumor.program;

/// The format of the log on standard error.
public enum LogLineFormat {
    TEXT,
    /// One JSON object per line.
    JSON
}
