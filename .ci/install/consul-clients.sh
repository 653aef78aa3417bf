# shellcheck shell=bash
need python3 traefik
/usr/bin/python3 -c 'import consul' 2>/dev/null || add python3-consul
from_conda nomad=1.11.3 nomad
# The Prometheus of Debian lacks the discovery through Consul.
from_conda prometheus=2.34.0 prometheus
