# shellcheck shell=bash
JAVA_HOME=$(find_jdk) compatibility/build-releases last
