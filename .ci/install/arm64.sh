# shellcheck shell=bash
# The JDK and the libraries for the packages for arm64.
[ ! -d "$ARM64_ROOT" ] || return 0
apt check # updates the lists, in which the script finds the mirror
PATH=$(find_jdk)/bin:$PATH deploy/fetch-arm64 "$ARM64_ROOT"
