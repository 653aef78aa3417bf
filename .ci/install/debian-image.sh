# shellcheck shell=bash
# Creates a minimal Debian from the package mirror, because an image registry may not be available.
need docker
! has_image "$DEBIAN_IMAGE" || return 0
need debootstrap
apt check # updates the lists, which name the mirror
say "creating $DEBIAN_IMAGE"
local root codename mirror
root=$(as_root mktemp -d /var/tmp/rumor-debian.XXXXXX) # debootstrap needs devices, which /tmp may not allow
# shellcheck disable=SC2064 # expand $root now
trap "as_root rm -rf '$root'" EXIT
codename=$(sed -n 's/^VERSION_CODENAME=//p' /etc/os-release)
# shellcheck disable=SC2016 # apt expands these variables
mirror=$(apt-get indextargets --format '$(RELEASE) $(REPO_URI)' 'Created-By: Packages' 'Component: main' |
    sed -n "s/^$codename //p" | head -n 1)
as_root debootstrap --variant=minbase "$codename" "$root" "$mirror" >"$log" 2>&1 ||
    { tail -n 5 "$log" >&2 && fail "debootstrap failed; the complete log is in $log"; }
as_root tar -C "$root" -c . | docker import - "$DEBIAN_IMAGE" >"$log"
as_root rm -rf "$root"
trap - EXIT
