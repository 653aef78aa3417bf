package dev.rumor.api;

/// Receives the changes that one request makes, for the setting `log-changes`.
public interface ChangeLog {

    ChangeLog NONE = (action, fields) -> {};

    /// @param fields names and values in turn. The line omits an empty value
    void add(String action, String... fields);
}
