# The image contains only the program, its Java runtime, and the system libraries that these need. It has no shell.
# `mvn -Prelease package` creates all files and builds the image. BuildKit is not required.
FROM scratch

COPY deploy/image/etc/ /etc/
COPY deploy/target/image/system/ /
# 65532 is a user without privileges. New volumes for /data and /credentials get the owner of these directories.
COPY --chown=65532:65532 deploy/target/image/volume/ /
COPY deploy/target/image/rumor/ /opt/rumor/

USER 65532:65532
WORKDIR /data
VOLUME /data
EXPOSE 7400 7500
ENV PATH=/opt/rumor/bin LC_ALL=C.UTF-8 RUMOR_LISTEN=0.0.0.0:7400 RUMOR_HTTP=0.0.0.0:7500 RUMOR_DATA_DIR=/data
HEALTHCHECK --interval=30s --timeout=30s --start-period=30s CMD ["rumor", "status"]
ENTRYPOINT ["rumor"]
# `rumor init /credentials` creates these files. All daemons of a cluster mount the same ones.
CMD ["daemon", "--secret-file", "/credentials/cluster.secret", "--access-file", "/credentials/access"]
