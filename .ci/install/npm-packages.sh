# shellcheck shell=bash
# The packages that control Chromium, and the libraries of the examples in the guides.
need npm
(cd daemon/system-tests/src/test/browser && npm ci --silent) >"$log" 2>&1 ||
    { cat "$log" >&2 && fail "npm cannot install the packages in daemon/system-tests/src/test/browser"; }
