# shellcheck shell=bash
need docker
docker compose version >/dev/null 2>&1 || need docker-compose
