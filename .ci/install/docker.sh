# shellcheck shell=bash
engine_answers() { docker version >/dev/null 2>&1; }

need iptables
engine_answers && return
command -v dockerd >/dev/null || add docker.io ca-certificates
engine_answers && return # the package starts it if the machine has an init system
[ "$(id -u)" = 0 ] ||
    fail "Docker does not run, or $(id -un) is not in the group docker; start it, or run this script as root"
# dockerd refuses to start if its old process number now belongs to another process.
local owner
owner=$(cat /var/run/docker.pid 2>/dev/null || true)
[ "$(cat "/proc/$owner/comm" 2>/dev/null)" = dockerd ] || rm -f /var/run/docker.pid
say "starting dockerd"
setsid nohup dockerd </dev/null >/var/log/dockerd.log 2>&1 &
for _ in {1..60}; do
    engine_answers && return
    sleep 0.5
done
tail -n 20 /var/log/dockerd.log >&2
fail "dockerd does not answer after 30 s; the complete log is in /var/log/dockerd.log"
