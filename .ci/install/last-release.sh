# shellcheck shell=bash
build_releases last
