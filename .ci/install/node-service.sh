# shellcheck shell=bash
# The libraries of the Node.js service in FrameworksIT, and those of its client.
need node-tools
(cd daemon/system-tests/src/test/frameworks && npm ci --silent) >"$log" 2>&1 ||
    { cat "$log" >&2 && fail "npm cannot install the packages in daemon/system-tests/src/test/frameworks"; }
