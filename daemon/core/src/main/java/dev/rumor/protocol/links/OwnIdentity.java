package dev.rumor.protocol.links;

import dev.rumor.protocol.Context;
import dev.rumor.protocol.Duplicate;
import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.Settings;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.members.Membership;
import dev.rumor.protocol.message.Message.Claim;
import dev.rumor.protocol.message.Message.Claimant;
import dev.rumor.protocol.origins.Directory;
import java.util.Comparator;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Decides whether this process may use the identity of its data directory, if another one runs with a copy.
///
/// A process gives up only for a [Claim] that answers its own random number. Both have then run at the same time, so
/// a restart or a move never counts. With security, the claim needs the key of this node, so no other member can stop
/// it. A rank never falls, and a process that has given up answers no claim, so both cannot give up.
@NullMarked
public final class OwnIdentity {

    /// The last takeover wins, and otherwise the process that has been connected to the cluster for longer.
    private static final Comparator<Claimant> RANK = Comparator.comparingLong(Claimant::takeoverMillis)
            .thenComparing(Claimant::wasAccepted)
            .thenComparingLong(each -> -each.sinceMillis())
            .thenComparingLong(Claimant::process);

    private final long process;

    private final Context context;
    private final Settings settings;
    private final Directory directory;
    private final Membership membership;
    private int firstTag;
    private long sinceMillis;
    private long takeoverMillis;
    private boolean takesOver;
    private boolean wasAccepted;
    private boolean isStopping;

    /// Empty unless this process is a [Duplicate].
    private String refusal = "";

    public OwnIdentity(Context context, Settings settings, long process, Directory directory, Membership membership) {
        this.context = context;
        this.settings = settings;
        this.process = process;
        this.directory = directory;
        this.membership = membership;
    }

    public void start(Optional<Origin> stored) {
        firstTag = stored.orElse(directory.origin()).tag();
        sinceMillis = millis();
    }

    /// A copy whose clock is behind is still not older than the entry that it has copied.
    private long millis() {
        return Math.max(context.wallMillis(), membership.versionOf(directory.origin()));
    }

    public void loaded(Event.IdentityLoaded saved) {
        takeoverMillis = saved.takeoverMillis();
        takesOver = saved.takesOver();
        if (!saved.holder().isEmpty()) {
            refuse(saved.holder());
        }
    }

    void accepted() {
        if (!wasAccepted) {
            wasAccepted = true;
            sinceMillis = millis();
        }
    }

    /// The successor of this process can already run on another host.
    public void stop() {
        isStopping = true;
    }

    long process() {
        return process;
    }

    boolean wasAccepted() {
        return wasAccepted;
    }

    public boolean isRefused() {
        return !refusal.isEmpty();
    }

    public String refusal() {
        return refusal;
    }

    private Claimant claimant() {
        String address = Duplicate.describe(settings.addresses());
        return new Claimant(
                directory.origin(),
                firstTag,
                process,
                address.substring(0, Math.min(address.length(), Claimant.MAX_ADDRESS_CHARACTERS)),
                takeoverMillis,
                takesOver && !wasAccepted,
                wasAccepted,
                sinceMillis,
                isRefused());
    }

    /// Asks any other process with this name to answer, or announces that this one is refused.
    public Claim claim() {
        Claim claim = new Claim(claimant(), context.now(), 0, "");
        return isRefused() ? sign(claim) : claim;
    }

    private Claim sign(Claim claim) {
        return context.hasSecurity()
                ? claim.withSignature(context.signatures()
                        .sign(claim.statement(settings.cluster()))
                        .signature())
                : claim;
    }

    /// Always true without security.
    public boolean isSigned(Claim claim, String key) {
        return !context.hasSecurity()
                || context.signatures().isSigned(claim.statement(settings.cluster()), claim.signature(), key);
    }

    /// Handles a claim to the name of this node, and returns the reply.
    public @Nullable Claim received(Claim claim) {
        Claimant other = claim.claimant();
        if (isStopping || other.process() == process) {
            return null;
        }
        if (claim.answered() != 0 && (claim.answered() != process || !provesCopy(claim))) {
            return null;
        }
        if (claim.answered() == 0 || RANK.compare(claimant(), other) > 0) {
            return sign(new Claim(claimant(), claim.number(), other.process(), ""));
        }
        refuse(other.address());
        return claim();
    }

    /// Without keys, an old copy can have no origin in common with the member. Unlike the empty directory of a host
    /// that replaces the member, it knows the cluster before any peer has accepted it.
    private boolean provesCopy(Claim claim) {
        if (context.hasSecurity()) {
            return isSigned(claim, context.signatures().key());
        }
        return claimant().competesWith(claim.claimant())
                || !wasAccepted && claim.claimant().wasAccepted() && !membership.isNew();
    }

    private void refuse(String holder) {
        refusal = "this node is a duplicate: another node has the name '" + settings.name()
                + "' and the same identity, at " + holder + "; stop this node, and run 'rumor data new-identity NAME'"
                + " to make it a new member, or 'rumor data take-over' if it is the real '" + settings.name() + "'";
        context.add(new Effect.RefuseIdentity(holder, refusal));
    }
}
