# shellcheck shell=bash
# A host with what docs/guides/production.md requires.
import_debian "$HOST_IMAGE" curl,openssh-client,openssh-server,python3-cachetools,systemd
