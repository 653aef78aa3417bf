/// Tests of the container image, of clusters in containers, and of `deploy/compose.yaml`. They need Docker.
///
/// They first build the packages of a release, and install the Debian package in the image `DEBIAN_IMAGE`, by default
/// `debian:stable-slim`. `PROMETHEUS_IMAGE`, `TRAEFIK_IMAGE`, `PYTHON_IMAGE` and `COREDNS_IMAGE` name the other images.
/// `HOST_IMAGE` is a Debian with systemd, SSH, Python and curl, which `.ci/install/tools host-image` creates.
/// `NEEDRESTART_IMAGE` is a Debian with needrestart.
package dev.rumor.containers;
