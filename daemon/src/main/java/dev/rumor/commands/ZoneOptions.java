package dev.rumor.commands;

import dev.rumor.settings.ConfigSources;
import dev.rumor.settings.Setting;
import dev.rumor.settings.SettingGroup;
import dev.rumor.simulation.network.Zones;
import dev.rumor.simulation.time.Delay;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/// The options of `rumor simulate` that describe zones.
@NullMarked
final class ZoneOptions {

    private static final Duration DEFAULT_DELAY = Duration.ofMillis(40);
    private static final Pattern PAIR = Pattern.compile("([^-=]+)-([^-=]+)=(.*)");

    /// @param pair empty if this is the delay of all other pairs
    private record ZoneDelay(List<String> pair, Delay delay) {}

    static final SettingGroup GROUP = new SettingGroup("Zones");

    private static final Setting<Integer> ZONES = GROUP.add(
            Setting.number("zones", 2, 100, "Number of zones. The nodes get the zones z1, z2 and so on in a cycle."));

    private static final Setting<List<ZoneDelay>> DELAYS = GROUP.add(Setting.of(
                    "zone-delay",
                    "DELAY[,ZONE-ZONE=DELAY...]",
                    "",
                    ZoneOptions::parseDelays,
                    "Latency between zones, and between single pairs of them, for example 40ms,z1-z3=80ms..90ms."
                            + " Within a zone, --delay applies.")
            .withComputedDefault(DEFAULT_DELAY.toMillis() + "ms"));

    private static final Setting<Long> BANDWIDTH = GROUP.add(Setting.size(
                    "zone-bandwidth",
                    "1KiB",
                    "1TiB",
                    "Bytes per second from one zone to another, for all connections together.")
            .withComputedDefault("no limit"));

    private ZoneOptions() {}

    private static List<ZoneDelay> parseDelays(String text) {
        List<ZoneDelay> delays = Setting.split(text.toLowerCase(Locale.ROOT))
                .map(ZoneOptions::parseDelay)
                .toList();
        Set<List<String>> pairs = new HashSet<>();
        for (ZoneDelay each : delays) {
            if (!pairs.add(each.pair)) {
                String subject = each.pair.isEmpty() ? "all zones" : String.join("-", each.pair);
                throw new IllegalArgumentException("there are two delays for " + subject);
            }
        }
        return delays;
    }

    private static ZoneDelay parseDelay(String text) {
        Matcher pair = PAIR.matcher(text);
        List<String> zones = pair.matches()
                ? List.of(pair.group(1), pair.group(2)).stream().sorted().toList()
                : List.of();
        if (pair.matches() && zones.getFirst().equals(zones.getLast())) {
            throw new IllegalArgumentException("'" + text + "' names one zone twice; use --delay within a zone");
        }
        return SimulateCommand.parseDelay(pair.matches() ? pair.group(3) : text)
                .map(delay -> new ZoneDelay(zones, delay))
                .orElseThrow(() -> Setting.outOfRange(text, "0ms to 10s, such as 40ms, 30ms..50ms or z1-z2=40ms"));
    }

    /// @throws IllegalArgumentException if the options are invalid
    static Zones read(ConfigSources options) {
        if (options.find(ZONES).isEmpty()) {
            for (Setting<?> each : List.of(DELAYS, BANDWIDTH)) {
                if (options.find(each).isPresent()) {
                    throw new IllegalArgumentException(each.option() + " needs --zones");
                }
            }
            return Zones.NONE;
        }
        List<ZoneDelay> delays = options.find(DELAYS).orElse(List.of());
        Delay usual = delays.stream()
                .filter(each -> each.pair.isEmpty())
                .map(ZoneDelay::delay)
                .findFirst()
                .orElse(Delay.constant(DEFAULT_DELAY));
        Zones zones = Zones.of(options.get(ZONES), usual);
        for (ZoneDelay each : delays) {
            zones = each.pair.isEmpty() ? zones : withPair(zones, each);
        }
        return zones.withBandwidth(options.find(BANDWIDTH).orElse(0L));
    }

    private static Zones withPair(Zones zones, ZoneDelay delay) {
        for (String name : delay.pair) {
            if (!zones.names().contains(name)) {
                throw new IllegalArgumentException("--zone-delay: there is no zone '" + name + "'; the zones are z1 to "
                        + zones.names().getLast());
            }
        }
        return zones.withDelay(delay.pair.getFirst(), delay.pair.getLast(), delay.delay);
    }
}
