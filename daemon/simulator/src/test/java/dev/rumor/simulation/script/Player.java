package dev.rumor.simulation.script;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/// Performs the actions of a run. Either random generators choose them while the cluster runs, or a [Script] has
/// them. Both use the same handlers, so the script of a random run repeats it exactly.
public final class Player {

    private final Map<Verb, Consumer<Action>> handlers = new EnumMap<>(Verb.class);
    private final List<Action> actions;
    private final boolean isReplay;
    private Section section = Section.SETUP;

    private Player(List<Action> actions, boolean isReplay) {
        this.actions = actions;
        this.isReplay = isReplay;
    }

    public static Player recording() {
        return new Player(new ArrayList<>(), false);
    }

    public static Player replaying(Script script) {
        return new Player(script.actions(), true);
    }

    /// The replayed script, or the actions so far.
    public Script script() {
        return new Script(actions);
    }

    public void on(Verb verb, Consumer<Action> handler) {
        handlers.put(verb, handler);
    }

    /// Adds a setting to a random run. A replay ignores it, so read the result from [#script].
    public void propose(Verb verb, Object... arguments) {
        if (!isReplay) {
            actions.add(Action.of(Section.SETUP, verb, arguments));
        }
    }

    public void proposeIf(boolean condition, Verb verb, Object... arguments) {
        if (condition) {
            propose(verb, arguments);
        }
    }

    /// @param generator calls [#perform]; a replay does not use it
    public void play(Section next, Runnable generator) {
        section = next;
        if (isReplay) {
            actions.stream().filter(each -> each.section() == next).forEach(this::handle);
        } else {
            generator.run();
        }
    }

    public void perform(Verb verb, Object... arguments) {
        Action action = Action.of(section, verb, arguments);
        if (!isReplay) {
            actions.add(action);
        }
        handle(action);
    }

    private void handle(Action action) {
        handlers.get(action.verb()).accept(action);
    }
}
