# shellcheck shell=bash
# Debian keeps the server outside the PATH.
compgen -G '/usr/lib/postgresql/*/bin/postgres' >/dev/null || add postgresql
ln -sf "$(printf '%s\n' /usr/lib/postgresql/*/bin/postgres | sort -V | tail -n 1)" "$cache/bin/"
