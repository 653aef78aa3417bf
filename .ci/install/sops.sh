# shellcheck shell=bash
command -v sops >/dev/null || from_conda go-sops=3.13 sops
