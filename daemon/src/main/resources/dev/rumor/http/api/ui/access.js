// Signing in, and the rights of the token. The node enforces the rights; the page only hides what it would refuse.
import { createContext } from "preact";
import { useContext, useState } from "preact/hooks";
import { token } from "./api.js";
import { useFocus } from "./hooks.js";
import { Card, Field, html } from "./widgets.js";

export const Access = createContext();

export function useAccess() {
  const access = useContext(Access);
  const grants = (rule, action) => rule.action === action || rule.action === "deploy" && action === "get";
  const has = (action, covers) => access.rights.some(rule => rule.action === "admin" || grants(rule, action) && covers(rule.subject));
  // Each change is conditional, so it also needs the right to get the key.
  const mayChange = key => !access.read_only && ["set", "get"].every(action => has(action, subject => key.startsWith(subject)));
  return {
    ...access,
    isAdmin: has("admin", () => true),
    mayBroadcast: !access.read_only && has("write", () => true),
    mayGet: key => has("get", subject => key.startsWith(subject)),
    mayGetAny: has("get", () => true),
    mayDiscoverAny: has("discover", () => true),
    mayDiscoverAll: has("discover", subject => subject === ""),
    mayChange,
    mayDeploy: key => mayChange(key) || !access.read_only && has("deploy", subject => key.startsWith(subject)),
    mayCreateIn: prefix => [prefix, ...access.rights.map(rule => rule.subject)].some(key => key.startsWith(prefix) && mayChange(key)),
  };
}

// The message and the author of a change, and their fields. With security, the author is the name of the token.
// Without `setMessage`, there is no field for a message.
export function useNote(message, setMessage) {
  const { secured } = useAccess();
  const [author, setAuthor] = useState(secured ? "" : localStorage.getItem("author") ?? "");
  const remember = name => { setAuthor(name); localStorage.setItem("author", name); };
  return [{ message, author }, (setMessage || !secured) && html`
    <div class="row">
      ${setMessage && html`
        <${Field} label="Message" placeholder="the reason for this change" value=${message} onValue=${setMessage} />`}
      ${!secured && html`<${Field} label="Your name" name="author" value=${author} onValue=${remember} />`}
    </div>`];
}

export const Account = ({ access }) => html`
  <div class="account row small soft">
    ${access?.read_only && html`<span class="badge warm" title="This node uses --http-read-only.">read-only</span>`}
    ${access?.secured && access.name}
    ${token && html`
      <button class="quiet" id="sign-out" onClick=${() => { sessionStorage.removeItem("token"); location.reload(); }}>Sign out</button>`}
  </div>`;

export function SignIn({ refusal }) {
  const [problem, setProblem] = useState(refusal);
  function submit(event) {
    event.preventDefault();
    // A token file also contains a private key, which must not be sent.
    const bearer = event.target.elements.token.value.trim().match(/(?:^|bearer )([\w-]{43})/)?.[1];
    if (!bearer) return setProblem("invalid token: a bearer value has 43 characters");
    sessionStorage.setItem("token", bearer);
    location.reload();
  }
  return html`
    <header><h1>rumor</h1></header>
    <main><${Card} id="sign-in" title="Sign in">
      <form ref=${useFocus()} onSubmit=${submit}>
        <p class="soft">This node requires a token. Create one with <code>rumor access</code>, and paste only${" "}
          the <code>bearer</code> value of the token file. The page keeps it until you close this tab.</p>
        <div class="row">
          <input id="token" type="password" aria-label="Token" placeholder="token" required autocomplete="off" />
          <button class="main">Sign in</button>
        </div>
        <p id="refusal" class="bad" role="alert">${problem}</p>
      </form>
    <//></main>`;
}
