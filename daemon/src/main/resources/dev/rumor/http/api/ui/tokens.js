// The tokens that this node knows. The page cannot change them, because it has no private key to sign a grant.
import { useAccess } from "./access.js";
import { call } from "./api.js";
import { formatTime, plural } from "./format.js";
import { usePoll } from "./hooks.js";
import { Badge, Card, Facts, Foreign, Listing, Pending, Refresh, html } from "./widgets.js";

// The list can have several megabytes.
const POLL = { every: 30_000 };
const COLUMNS = ["Name and id", "State", "Rights", "Source"];

const readTokens = () => call("v1/tokens");

const sourceOf = token => token.source === "file" ? "access file" : token.source;

const words = token => [token.name, token.id, token.state, token.rights, sourceOf(token), token.signer];

const row = token => html`
  <tr>
    <td><${Foreign} text=${token.name} /><p class="soft mono">${token.id}</p></td>
    <td>
      <${Badge} state=${token.state} />
      ${token.state === "orphaned" && html`<p class="warm small">does not count: its signer is no longer an admin</p>`}
      ${token.expires && ["active", "expired"].includes(token.state) && html`
        <p class="soft small">${token.state === "active" ? "until" : "since"} ${formatTime(token.expires)}</p>`}
    </td>
    <td class="mono"><${Foreign} text=${token.rights} /></td>
    <td>
      ${sourceOf(token)}
      ${token.signer && html`, ${token.state === "revoked" ? "revoked" : "signed"} by <bdi>${token.signer}</bdi>`}
      ${token.time && html`<p class="soft small">${formatTime(token.time)}</p>`}
    </td>
  </tr>`;

function TokenList() {
  const result = usePoll(readTokens, [], POLL), tokens = result.data;
  const aside = html`
    <p>${tokens && plural(tokens.length, "token")}<${Refresh} of=${result} /></p>`;
  return html`
    <${Card} id="tokens" title="Tokens" aside=${aside}>
      <${Pending} of=${result} />
      ${tokens && html`<${Listing} items=${tokens} noun="token" columns=${COLUMNS} words=${words} row=${row} />`}
    <//>`;
}

export function Tokens() {
  const { secured, isAdmin, name } = useAccess();
  if (!secured) return html`
    <${Card} id="tokens" title="Tokens">
      <p>This node runs without security, so it has no tokens, and every client that can reach it can use it.</p>
      <p class="soft">To require tokens, start the daemons with <code>--secret-file</code> and${" "}
        <code>--access-file</code>.</p>
    <//>`;
  return html`
    <${Card} id="access-commands" title="Commands for admins">
      <${Facts} facts=${{
        "Create a token": html`<code>rumor access grant NAME --allow RIGHTS</code>`,
        "Change its rights": html`<code>rumor access change NAME --allow RIGHTS</code>`,
        "Revoke it": html`<code>rumor access revoke NAME</code>`,
      }} />
    <//>
    ${isAdmin ? html`<${TokenList} />` : html`
      <${Card} id="tokens" title="Tokens">
        <p>Only an admin can see the tokens. You are signed in as <b>${name}</b>, which lacks this right.</p>
      <//>`}`;
}
