# shellcheck shell=bash
# The dependency of the Node.js client, and the tools that check it.
need npm
(cd client/node && npm ci --silent) >"$log" 2>&1 ||
    { cat "$log" >&2 && fail "npm cannot install the packages in client/node"; }
