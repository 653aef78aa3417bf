# shellcheck shell=bash
import_debian "$DEBIAN_IMAGE"
