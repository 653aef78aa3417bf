# shellcheck shell=bash
from_conda traefik=3.7.1 traefik
