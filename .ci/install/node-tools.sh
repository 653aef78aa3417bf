# shellcheck shell=bash
# The tools that check the Node.js client.
need npm
(cd client/node && npm ci --silent) >"$log" 2>&1 ||
    { cat "$log" >&2 && fail "npm cannot install the packages in client/node"; }
