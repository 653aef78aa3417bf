// Connects components to requests and streams.
import { useEffect, useLayoutEffect, useRef, useState } from "preact/hooks";
import { follow } from "./api.js";

const POLL_MS = 2000;
const COSTLY_PAUSE_FACTOR = 20;

// Loads data, and repeats this after `every` milliseconds until `until` accepts the data. Views poll, because a
// browser opens at most six connections to one host. If the node fails, the last data stays next to the error.
// With `isCostly`, the pause grows with the time of the load, so that an open page cannot keep a large node busy.
export function usePoll(load, inputs, { every = POLL_MS, until = () => false, isCostly } = {}) {
  const subject = JSON.stringify(inputs);
  const [result, setResult] = useState({});
  const [round, setRound] = useState(0);
  useLayoutEffect(() => {
    let timer, isActive = true, pause = every;
    async function poll() {
      try {
        if (!document.hidden) {
          const start = performance.now(), data = await load();
          if (isCostly) pause = Math.max(every, COSTLY_PAUSE_FACTOR * (performance.now() - start));
          if (isActive) setResult({ subject, data });
          if (until(data)) return;
        }
      } catch (error) {
        const keeps = old => old.subject === subject && !(error.status < 500);
        if (isActive) setResult(old => ({ subject, error, data: keeps(old) ? old.data : undefined }));
        if (error.code === "denied") return;
      }
      // A hidden page loads nothing, and must not wait for a long interval when it is shown.
      if (isActive) timer = setTimeout(poll, document.hidden ? Math.min(every, POLL_MS) : pause);
    }
    poll();
    return () => { isActive = false; clearTimeout(timer); };
  }, [subject, round]);
  return { ...(result.subject === subject && result), reload: () => setRound(count => count + 1) };
}

export const useLoad = (load, inputs) => usePoll(load, inputs, { until: () => true });

// Follows the URL that `target` returns, if any. A hidden page leaves its connections to the other tabs.
export function useStream(target, handlers, inputs) {
  const [isHidden, setHidden] = useState(document.hidden);
  useEvent("visibilitychange", () => setHidden(document.hidden));
  useEffect(() => {
    const abort = new AbortController();
    if (!isHidden && target()) follow(target(), handlers, abort.signal);
    return () => abort.abort();
  }, [isHidden, ...inputs]);
}

export function useEvent(name, listener) {
  useLayoutEffect(() => {
    addEventListener(name, listener);
    return () => removeEventListener(name, listener);
  });
}

// `handle` turns a task into an event handler. Only one task runs at a time.
export function useAction() {
  const [state, setState] = useState({});
  const handle = task => async event => {
    event.preventDefault();
    if (state.isBusy) return;
    setState({ isBusy: true });
    try {
      await task(event);
      setState({});
    } catch (error) {
      setState({ error });
    }
  };
  return { ...state, handle };
}

// Moves the focus to the first field of a new form, or else to its last button, which cancels. When the form closes,
// the focus returns. The author's field is skipped, or a second Enter would confirm a command such as Promote.
export function useFocus() {
  const form = useRef();
  useLayoutEffect(() => {
    const opener = document.activeElement;
    (form.current.querySelector("input:not([name=author]), textarea") ?? [...form.current.elements].at(-1)).focus();
    return () => (opener.matches("main *") ? opener : document.querySelector("main"))?.focus({ preventScroll: true });
  }, []);
  return form;
}
