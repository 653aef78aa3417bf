# shellcheck shell=bash
import_debian "$NEEDRESTART_IMAGE" needrestart
