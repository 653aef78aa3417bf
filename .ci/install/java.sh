# shellcheck shell=bash
# The tests of the client run on Java 17, the oldest version that it supports.
[ -n "$(find_jdk)" ] || add openjdk-25-jdk-headless ||
    fail "JDK 25 not found, and apt has no package for it: install it (https://adoptium.net) or set JAVA_HOME"
[ -n "${JAVA17_HOME:-$(find_jdk 17)}" ] || add openjdk-17-jdk-headless ||
    fail "JDK 17 not found, and apt has no package for it: install it (https://adoptium.net) or set JAVA17_HOME"
need mvn
