package dev.rumor.broadcasts.consumers;

import dev.rumor.client.consumers.ClientProcess;
import dev.rumor.wire.entries.SavedProcess;
import java.util.Locale;

/// Whether the process of a consumer or a job may still be running. Its time advances only with [#tick], so it does not
/// pass while the node is down or not ready.
public final class ProcessState {

    /// A program that has closed its connection can connect again within this time.
    static final int CLOSE_SECONDS = 2;

    public static final int SILENCE_SECONDS = 30;

    /// The program of a sidecar runs on, and a supervisor can pause for minutes before it restarts the sidecar.
    static final int CRASH_SECONDS = 600;

    private enum Phase {
        CONNECTED,
        /// The node has ended the connection, or has restarted.
        LOST,
        CLOSED,
        /// A sidecar has closed its connection without announcing its end.
        CRASHED
    }

    private final long id;
    private final String place;
    private Phase phase = Phase.LOST;

    /// Since the last sign of life, or since the end of the connection.
    private int seconds;

    private boolean isEnding;

    /// The process has not connected yet.
    public ProcessState(ClientProcess process) {
        this.id = process.id();
        this.place = process.place();
    }

    public ProcessState(SavedProcess saved) {
        this.id = saved.id();
        this.place = saved.place();
        this.phase = switch (saved.phase()) {
            case "connected", "lost" -> Phase.LOST;
            case "crashed" -> Phase.CRASHED;
            default -> Phase.CLOSED;
        };
        this.seconds = saved.seconds();
    }

    /// A program needs all its time again after a restart of the node, unless it was gone before.
    public SavedProcess save() {
        int kept = phase == Phase.CRASHED ? seconds : 0;
        return new SavedProcess(
                id, place, (mayRun() ? phase : Phase.CLOSED).name().toLowerCase(Locale.ROOT), kept);
    }

    public long id() {
        return id;
    }

    /// Empty unless it is a sidecar.
    public String place() {
        return place;
    }

    public void connected() {
        phase = Phase.CONNECTED;
        seconds = 0;
    }

    public void heard() {
        seconds = phase == Phase.CONNECTED || phase == Phase.LOST ? 0 : seconds;
    }

    public void disconnected(boolean isByProgram) {
        phase = isEnding || isByProgram && place.isEmpty() ? Phase.CLOSED : isByProgram ? Phase.CRASHED : Phase.LOST;
        seconds = 0;
    }

    /// A sidecar has announced its end.
    public void ending() {
        isEnding = true;
        if (phase != Phase.CONNECTED) {
            disconnected(true);
        }
    }

    public void withdrawEnd() {
        isEnding = false;
    }

    /// Call this each second while the node is ready.
    public void tick() {
        seconds = Math.min(seconds + 1, CRASH_SECONDS + 1);
    }

    public boolean isConnected() {
        return phase == Phase.CONNECTED;
    }

    public boolean isEnding() {
        return isEnding || phase == Phase.CLOSED;
    }

    public boolean hasCrashed() {
        return phase == Phase.CRASHED;
    }

    public boolean mayRun() {
        return phase == Phase.CONNECTED || phase != Phase.CLOSED && !hasEnded();
    }

    /// Whether a temporary consumer or job of this process ends now. The first tick can follow an event at once.
    public boolean hasEnded() {
        return seconds
                > switch (phase) {
                    case CONNECTED, LOST -> SILENCE_SECONDS;
                    case CLOSED -> CLOSE_SECONDS;
                    case CRASHED -> CRASH_SECONDS;
                };
    }

    /// Whether a new sidecar can be the successor of this one.
    public boolean precedes(ClientProcess other) {
        return !place.isEmpty() && place.equals(other.place()) && !isConnected() && mayRun();
    }
}
