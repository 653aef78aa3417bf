/// Tests of the container image, of clusters in containers, and of `deploy/compose.yaml`. They need Docker.
///
/// They first build the packages of a release, and install the Debian package in the image `DEBIAN_IMAGE`, by default
/// `debian:stable-slim`. `PROMETHEUS_IMAGE`, `TRAEFIK_IMAGE`, `PYTHON_IMAGE` and `COREDNS_IMAGE` name the other images.
package dev.rumor.containers;
