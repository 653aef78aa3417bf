// The buttons that control a rollout, and their confirmation.
import { useState } from "preact/hooks";
import { useAccess, useNote } from "./access.js";
import { call, url } from "./api.js";
import { Card, Confirm, Field, html } from "./widgets.js";

const isOpen = rollout => !rollout.ended;

const COMMANDS = {
  Approve: {
    applies: rollout => rollout.awaits_approval, style: "main",
    effect: "The rollout continues after this stage. The remaining stages and their checks still run.",
  },
  Resume: {
    applies: rollout => rollout.state === "paused" && !rollout.awaits_approval,
    effect: "This node takes over the rollout and continues it.",
  },
  Promote: {
    applies: isOpen, needsSet: true, isDangerous: true,
    effect: "Promote skips the remaining stages and their checks: the new values become stable on all hosts at once. "
      + "Approve only continues a rollout that waits for an approval, and skips nothing.",
  },
  Abort: { applies: isOpen, style: "danger", isDangerous: true, effect: "All hosts return to the stable values." },
  Undo: {
    applies: rollout => rollout.state === "completed" && !rollout.undone, style: "danger", isDangerous: true,
    effect: "All hosts return at once to the values from before this rollout. Keys that it has created are deleted.",
  },
};

export const rolloutPath = id => `v1/rollouts/${encodeURIComponent(id)}`;

export function CommandButtons({ rollout, onChoose }) {
  const { mayChange, mayDeploy } = useAccess();
  const isAllowed = ({ needsSet }) => !rollout.hidden_keys && rollout.keys.every(needsSet ? mayChange : mayDeploy);
  return Object.entries(COMMANDS).map(([name, command]) => command.applies(rollout) && isAllowed(command) && html`
    <button key=${name} class=${command.style} title=${command.effect}
      onClick=${() => onChoose(name)}>${name}</button>`);
}

// `onClose` gets a sentence if the state of the rollout does not show the result.
export function Command({ name, rollout, onClose }) {
  const [tolerate, setTolerate] = useState(""), [message, setMessage] = useState("");
  const [note, noteFields] = useNote(message, name === "Undo" && setMessage);
  const { mayChange } = useAccess(), { effect, isDangerous } = COMMANDS[name];
  const [chosenStage] = useState(rollout.stage);
  async function send() {
    if (name === "Approve" && rollout.stage !== chosenStage) throw new Error(`Stage ${chosenStage} was already approved.`);
    await call(url(`${rolloutPath(rollout.id)}/${name.toLowerCase()}`, { ...note, tolerate }), { method: "POST" });
    onClose(name === "Undo" && "This node has restored the earlier values.");
  }
  return html`
    <${Card} id="command" title=${name}>
      <${Confirm} label="${name} rollout" isDangerous=${isDangerous} onConfirm=${send} onCancel=${() => onClose()}>
        <p>${effect}</p>
        ${noteFields}
        ${name === "Resume" && rollout.keys.every(mayChange) && html`
          <${Field} label="Tolerated silent hosts" type="number" min="0" placeholder=${rollout.tolerate} value=${tolerate} onValue=${setTolerate} />`}
      <//>
    <//>`;
}
