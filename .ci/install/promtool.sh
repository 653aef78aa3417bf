# shellcheck shell=bash
# Unpacks the Debian package instead of installing it, because the installed package starts a server.
! command -v promtool >/dev/null || return 0
package=$(mktemp -d)
unpack prometheus "$package"
install -m 755 "$package/usr/bin/promtool" "$cache/bin/"
rm -rf "$package"
