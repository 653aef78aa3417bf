# Builds the Debian package on any system with Docker and BuildKit. Run this in the root of the checkout:
#
#   docker build --file deploy/debian/Dockerfile --output deploy/target/release .

# An image of Debian or Ubuntu with a JDK 25 and Maven.
ARG BUILD_IMAGE=maven:3.9-eclipse-temurin-25-noble
# The processor of the hosts. The package gets the runtime of the build, so another processor has to emulate this one.
ARG PLATFORM=linux/amd64

FROM --platform=${PLATFORM} ${BUILD_IMAGE} AS build
COPY . /rumor/
WORKDIR /rumor
RUN mvn --batch-mode -Dmaven.test.skip package --projects daemon --also-make && \
    mvn --batch-mode package --file deploy/pom.xml

FROM scratch
COPY --from=build /rumor/deploy/target/release/*.deb /
