# shellcheck shell=bash
need debian-image
! has_image "$PROMETHEUS_IMAGE" || return 0
package=$(mktemp -d)
unpack prometheus "$package"
docker build -t "$PROMETHEUS_IMAGE" -f - "$package/usr/bin" >"$log" 2>&1 <<END || { tail -n 5 "$log" >&2 && exit 1; }
FROM $DEBIAN_IMAGE
COPY prometheus /bin/
RUN install -d -o 65534 -g 65534 /prometheus
USER 65534:65534
ENTRYPOINT ["/bin/prometheus"]
END
rm -rf "$package"
