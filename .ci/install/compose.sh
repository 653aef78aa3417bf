# shellcheck shell=bash
# Installs Compose 2 and the builder that it uses as plug-ins of `docker`.
need docker
local plugins=${DOCKER_CONFIG:-$HOME/.docker}/cli-plugins package
for package in compose=2.40.1 buildx=0.29.1; do
    ! docker "${package%=*}" version >/dev/null 2>&1 || continue
    from_conda "docker-$package"
    mkdir -p "$plugins"
    ln -sf "$cache/conda/docker-${package/=/-}/bin/docker-${package%=*}" "$plugins/"
done
