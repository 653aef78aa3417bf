# shellcheck shell=bash
# Installs the libraries and unpacks the program, because the installed package starts a server.
! command -v haproxy >/dev/null || return 0
package=$(mktemp -d)
unpack haproxy "$package"
apt satisfy -y --no-install-recommends "$(dpkg-deb --field "$package"/haproxy_*.deb Depends)" >/dev/null
as_root install -m 755 "$package/usr/sbin/haproxy" /usr/local/bin/
rm -rf "$package"
