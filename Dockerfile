# Builds the image from the sources, for the platform of the engine. BuildKit is not required.
#
#   docker build --tag rumor .

# An image of Debian or Ubuntu with a JDK 25 and Maven.
ARG BUILD_IMAGE=maven:3.9-eclipse-temurin-25-noble

FROM ${BUILD_IMAGE} AS poms
COPY . /rumor/
RUN mkdir /poms && cd /rumor && cp --parents .mvn/*.config $(find . -name pom.xml) /poms

# Depends only on the poms, so a change of the sources keeps this stage. A build without sources downloads everything
# that the real one needs; `dependency:go-offline` would miss protoc.
FROM ${BUILD_IMAGE} AS dependencies
ENV BUILD="mvn --batch-mode -Dmaven.test.skip -Dimage.only package"
COPY --from=poms /poms/ /poms/
RUN cd /poms && mkdir -p proto/src/main/protobuf && echo 'syntax = "proto3";' >proto/src/main/protobuf/empty.proto && \
    $BUILD -Dmaven.antrun.skip --projects daemon --also-make && \
    $BUILD -Dmaven.antrun.skip -Dexec.skip --file deploy/pom.xml

FROM dependencies AS build
COPY . /rumor/
RUN cd /rumor && $BUILD --offline --projects daemon --also-make && $BUILD --offline --file deploy/pom.xml

# The image contains only the program, its Java runtime, and the system libraries that these need. It has no shell.
# The release build runs only this stage, with the files of its own build: see deploy/image/build.
FROM scratch

COPY --from=build /rumor/deploy/target/image/system/ /
# 65532 is a user without privileges. New volumes for /data and /credentials get the owner of these directories.
COPY --chown=65532:65532 --from=build /rumor/deploy/target/image/volume/ /
COPY --from=build /rumor/deploy/target/image/rumor/ /opt/rumor/

USER 65532:65532
WORKDIR /data
VOLUME /data
EXPOSE 7400 7500
ENV PATH=/opt/rumor/bin LC_ALL=C.UTF-8 RUMOR_LISTEN=0.0.0.0:7400 RUMOR_HTTP=0.0.0.0:7500 RUMOR_DATA_DIR=/data
# The C library reads this variable before Java starts. The shell script `rumor` sets it too.
ENV MALLOC_TRIM_THRESHOLD_=524288
HEALTHCHECK --interval=30s --timeout=30s --start-period=30s CMD ["rumor", "status"]
ENTRYPOINT ["rumor"]
# `rumor init /credentials` creates these files. All daemons of a cluster mount the same ones.
CMD ["daemon", "--secret-file", "/credentials/cluster.secret", "--access-file", "/credentials/access"]
