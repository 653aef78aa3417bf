/// The settings and the log of the process, which all commands share.
///
/// | Class | Purpose |
/// |---|---|
/// | `ProgramSettings` | defines the settings that an embedded node does not have |
/// | `SettingArguments` | the settings on a command line, read without picocli |
/// | `Logging`, `LogOutput`, `LogLineFormat` | write the log to standard error |
/// | `TemporaryDirectory` | holds the data of short-lived nodes |
package dev.rumor.program;
