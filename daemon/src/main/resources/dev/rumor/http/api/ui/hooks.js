// Connects components to requests and streams.
import { useEffect, useLayoutEffect, useRef, useState } from "preact/hooks";
import { follow } from "./api.js";

const POLL_MS = 2000;
const FIRST_PAUSE_MS = 500;
const COSTLY_PAUSE_FACTOR = 20;
const MAX_COSTLY_PAUSE_MS = 30_000;
// A question to the members takes five seconds if one of them is silent.
const MAX_DELAY_MS = 8000;

/**
 * Data from the node. Each view passes it to `Pending`, which takes the green from data that is not current.
 * The times come from `Date.now`, because `performance.now` stands still while a laptop sleeps.
 *
 * @typedef {object} Result
 * @property {any} [data] stays next to the error if the node fails
 * @property {Error} [error]
 * @property {number} [at] when the data has arrived
 * @property {number} [maxAge] after this time, newer data is overdue
 * @property {boolean} [isSuperseded] whether the data was requested for an earlier `version`
 */

/** @param {Result} result */
export const isOld = ({ at, maxAge }) => Math.abs(Date.now() - at) > maxAge;

/** @param {Result} result */
export const isCurrent = result => result.data !== undefined && !result.error && !result.isSuperseded && !isOld(result);

/**
 * Loads data, and repeats this. Views poll, because a browser opens at most six connections to one host.
 *
 * @param {() => any} load
 * @param {any[]} inputs identify the data; the data of other inputs is never returned
 * @param {object} [options]
 * @param {number} [options.every] the pause in milliseconds
 * @param {(data: any) => boolean} [options.until] accepts data that cannot change any more
 * @param {boolean} [options.isCostly] lengthens the pause after slow loads, so that a page cannot keep a large node busy
 * @param {string} [options.version] names the write that the data describes. Its effects take a moment, so the pauses
 *     begin short after each change
 * @returns {Result & { reload: () => void }}
 */
export function usePoll(load, inputs, { every = POLL_MS, until = () => false, isCostly, version } = {}) {
  const subject = JSON.stringify(inputs);
  const [result, setResult] = useState({}), [round, setRound] = useState(0), latest = useRef({}).current;
  latest.every = every;
  useLayoutEffect(() => {
    Object.assign(latest, { version, changedAt: performance.now() });
    latest.schedule?.();
  }, [version]);
  useEvent("visibilitychange", () => latest.schedule());
  useLayoutEffect(() => {
    let timer, isActive = true, isIdle = true, endedAt = -Infinity, durations = [0, 0];
    function schedule() {
      const usual = Math.min(latest.every, latest.version === undefined ? Infinity : Math.max(FIRST_PAUSE_MS, endedAt - latest.changedAt));
      // One slow answer says little about the cost: the node may have been frozen.
      const costly = isCostly ? Math.min(MAX_COSTLY_PAUSE_MS, COSTLY_PAUSE_FACTOR * Math.min(...durations)) : 0;
      clearTimeout(timer);
      if (isActive && isIdle && !document.hidden) timer = setTimeout(poll, Math.max(0, endedAt + Math.max(usual, costly) - performance.now()));
    }
    async function poll() {
      const start = performance.now(), { version } = latest;
      isIdle = false;
      try {
        const data = await load(), isFinal = until(data);
        durations = [durations[1], performance.now() - start];
        if (isActive) setResult({ subject, version, data, at: Date.now(), maxAge: isFinal ? Infinity : latest.every + MAX_DELAY_MS });
        if (isFinal) return;
      } catch (error) {
        durations = [0, 0];
        if (isActive) setResult(old => ({ ...old.subject === subject && !(error.status < 500) && old, subject, error }));
        if (error.code === "denied") return;
      }
      isIdle = true;
      endedAt = performance.now();
      schedule();
    }
    latest.schedule = schedule;
    if (!document.hidden) poll();
    return () => { isActive = false; clearTimeout(timer); };
  }, [subject, round]);
  const known = result.subject === subject ? result : {};
  return { ...known, isSuperseded: "data" in known && known.version !== version, reload: () => setRound(count => count + 1) };
}

// Draws the component again each second, because data gets old without any event.
export function useClock() {
  const [, setTime] = useState();
  useLayoutEffect(() => {
    const timer = setInterval(() => setTime(Date.now()), 1000);
    return () => clearInterval(timer);
  }, []);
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
