package dev.rumor.protocol.members;

import dev.rumor.protocol.Context;
import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Settings;
import dev.rumor.protocol.cluster.Member;
import dev.rumor.protocol.cluster.NameList;
import dev.rumor.protocol.message.Message.Hello;
import dev.rumor.protocol.version.ClusterVersion;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/// Decides which [ClusterVersion] this node uses. The version rises when all members allow it, and never falls.
///
/// A member must never receive a record or a message that its release cannot decode, not even through other nodes.
/// Two rules ensure this:
///
/// 1. A node saves a new version before anything that needs it.
/// 2. On each link, a node states its version before it sends anything that needs it. The peer then uses this
///    version too and refuses its own older peers, or it closes the link.
@NullMarked
public final class VersionAgreement {

    /// A message names at most this number of members.
    private static final int MAX_NAMED = 10;

    private final Context context;
    private final Settings settings;
    private final Membership membership;
    private final ClusterVersion allowed;
    private ClusterVersion current = ClusterVersion.LOWEST;

    /// Whether the member list is that of the cluster to which this node belongs. Two new nodes can meet each other
    /// before they reach the older cluster of their seeds.
    private boolean knowsCluster;

    /// The members that have stated a higher version than [#current], by name.
    private final Map<String, Hello> ahead = new LinkedHashMap<>();

    private List<String> heldBackBy = List.of();
    private int heldBackVersion = -1;

    public VersionAgreement(Context context, Settings settings, Membership membership) {
        this.context = context;
        this.settings = settings;
        this.membership = membership;
        this.allowed = ClusterVersion.allowedBy(settings.software());
    }

    /// Call this after the member list was loaded.
    public void start(ClusterVersion saved) {
        current = saved.max(ClusterVersion.LOWEST);
        boolean wasInOlderCluster =
                !membership.others().isEmpty() && !membersBefore(allowed).isEmpty();
        knowsCluster = !settings.hasSeeds() || wasInOlderCluster || !current.isBefore(allowed);
        if (allowed.isBefore(current)) {
            context.warn("the cluster version is already " + current + " and never falls; remove"
                    + " --max-cluster-version " + allowed);
        }
    }

    public void clusterFound() {
        knowsCluster = true;
    }

    public ClusterVersion current() {
        return current;
    }

    /// Returns whether the version has changed.
    public boolean raise(ClusterVersion version) {
        if (!current.isBefore(version)) {
            return false;
        }
        current = version;
        ahead.clear();
        heldBackVersion = -1;
        context.add(new Effect.SaveClusterVersion(version));
        return true;
    }

    // --- members

    /// The version to which the cluster can rise by itself. A node that is alone keeps its version, so that it can
    /// still join an older cluster.
    public ClusterVersion allowedByAll() {
        if (!current.isBefore(allowed) || !knowsCluster || membership.others().isEmpty()) {
            return current;
        }
        ClusterVersion lowest = allowed;
        for (String software : softwareInUse()) {
            ClusterVersion each = ClusterVersion.allowedBy(software);
            lowest = each.isBefore(lowest) ? each : lowest;
        }
        return lowest;
    }

    /// The members that do not allow the version of the newest member, sorted.
    public List<String> heldBackBy() {
        if (heldBackVersion != membership.version()) {
            heldBackVersion = membership.version();
            ClusterVersion newest =
                    softwareInUse().stream().map(ClusterVersion::supportedBy).reduce(current, ClusterVersion::max);
            heldBackBy = current.isBefore(newest) ? membersBefore(newest) : List.of();
        }
        return heldBackBy;
    }

    private List<String> softwareInUse() {
        return membership.all().stream().map(Member::software).distinct().toList();
    }

    private List<String> membersBefore(ClusterVersion version) {
        List<String> older = softwareInUse().stream()
                .filter(software -> ClusterVersion.allowedBy(software).isBefore(version))
                .toList();
        return membership.all().stream()
                .filter(member -> older.contains(member.software()))
                .map(Member::name)
                .distinct()
                .toList();
    }

    /// Returns why the version cannot rise to this one for a request, or an empty string.
    public String findProblemOfRequest(ClusterVersion needed) {
        List<String> older = membersBefore(needed);
        return older.isEmpty() && !allowed.isBefore(needed)
                ? ""
                : "this request needs the cluster version " + needed + ", but it is " + current + ": " + advice(older);
    }

    private String advice(List<String> older) {
        List<String> names = older.isEmpty() ? List.of(settings.name()) : older;
        return "upgrade " + NameList.first(MAX_NAMED, names)
                + " and remove --max-cluster-version there, or evict members that will not return";
    }

    // --- peers

    /// Returns why this peer cannot use the version of this node, or an empty string.
    ///
    /// A peer that states a lower version follows this node if its software allows it. A hold has no effect on a
    /// peer whose version has already risen above it.
    public String findProblemOfOlderPeer(Hello peer) {
        String name = peer.origin().name();
        ClusterVersion release = ClusterVersion.supportedBy(peer.software());
        if (release.isBefore(ClusterVersion.LOWEST)) {
            return "'" + name + "' runs Rumor " + release + tooOld() + "upgrade '" + name + "'";
        }
        if (!peer.clusterVersion().isBefore(current)) {
            return "";
        }
        ClusterVersion limit = ClusterVersion.allowedBy(peer.software());
        return limit.isBefore(ClusterVersion.LOWEST)
                ? "'" + name + "' has --max-cluster-version " + limit + tooOld() + "remove this setting"
                : findProblem(name, peer.software(), current, settings.name());
    }

    private String tooOld() {
        return ", but '" + settings.name() + "' runs Rumor " + ClusterVersion.supportedBy(settings.software())
                + " and needs at least " + current + "; ";
    }

    private static String findProblem(String name, String software, ClusterVersion version, String newer) {
        ClusterVersion supported = ClusterVersion.supportedBy(software);
        ClusterVersion limit = ClusterVersion.allowedBy(software);
        if (!limit.isBefore(version)) {
            return "";
        }
        String fact = ", but the cluster version is " + version + " on '" + newer + "' and never falls; ";
        return supported.isBefore(version)
                ? "'" + name + "' runs Rumor " + supported + fact + "upgrade '" + name + "'"
                : "'" + name + "' has --max-cluster-version " + limit + fact + "remove this setting";
    }

    /// Notes the version of a peer. Returns why this node cannot use it too, or an empty string.
    ///
    /// The member list of this node can be outdated, so it believes its own members. A stranger must not cut the
    /// older members off. With security, a single member must not either, unless they are absent anyway.
    public String considerNewerPeer(Hello peer) {
        ClusterVersion version = peer.clusterVersion();
        if (!current.isBefore(version)) {
            return "";
        }
        String name = peer.origin().name();
        if (allowed.isBefore(version)) {
            return findProblem(settings.name(), settings.software(), version, name);
        }
        ahead.put(name, peer);
        ahead.values()
                .removeIf(each -> membership.get(each.origin().name()) == null
                        || each.clusterVersion().isBefore(version));
        List<String> older = new ArrayList<>(membersBefore(version));
        older.removeIf(each -> each.equals(settings.name()) || ahead.containsKey(each));
        long witnesses = ahead.values().stream()
                .filter(each -> membership.get(each.origin()) != null)
                .count();
        boolean needsSecond = context.hasSecurity() && !older.stream().allMatch(this::isAbsent);
        return older.isEmpty() || witnesses >= (needsSecond ? 2 : 1)
                ? ""
                : "the cluster version is " + version + " on '" + name + "' and never falls, but it is " + current
                        + " on '" + settings.name() + "': " + advice(older);
    }

    private boolean isAbsent(String name) {
        return membership.named(name).stream().allMatch(membership::isAbsent);
    }
}
