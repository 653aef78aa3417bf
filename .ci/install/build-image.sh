# shellcheck shell=bash
# Creates the base for the Dockerfile. It has the Maven, the paths and the loader settings of the official image.
need debian-image
! has_image "$BUILD_IMAGE" || return 0
from_conda maven=3.9.16
say "creating $BUILD_IMAGE"
local context
context=$(mktemp -d)
cp --recursive --dereference "$(find_jdk)" "$context/jdk"
rm -f "$context/jdk/lib/src.zip"
cp --recursive --dereference "$cache/conda/maven-3.9.16/opt/maven" "$context/maven"
docker build -t "$BUILD_IMAGE" -f - "$context" >"$log" 2>&1 <<END || { tail -n 5 "$log" >&2 && exit 1; }
FROM $DEBIAN_IMAGE
COPY jdk /opt/java/openjdk
COPY maven /usr/share/maven
ENV JAVA_HOME=/opt/java/openjdk PATH=/opt/java/openjdk/bin:\$PATH
RUN ln -s /usr/share/maven/bin/mvn /usr/bin/mvn && \
    printf '%s\n' \$JAVA_HOME/lib \$JAVA_HOME/lib/server >/etc/ld.so.conf.d/openjdk.conf && ldconfig
END
rm -rf "$context"
