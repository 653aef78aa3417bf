package dev.rumor.settings;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/// Settings that belong together. Each group is a table in `docs/reference/configuration.md`.
public final class SettingGroup {

    private final String title;
    private final List<Setting<?>> settings = new ArrayList<>();

    public SettingGroup(String title) {
        this.title = title;
    }

    public <T> Setting<T> add(Setting<T> setting) {
        settings.add(setting);
        return setting;
    }

    public String title() {
        return title;
    }

    public List<Setting<?>> settings() {
        return Collections.unmodifiableList(settings);
    }

    /// The settings of several groups.
    public static List<Setting<?>> join(List<SettingGroup> groups) {
        List<Setting<?>> all = new ArrayList<>();
        groups.forEach(each -> all.addAll(each.settings));
        return Collections.unmodifiableList(all);
    }
}
