# shellcheck shell=bash
# The images for the profile `discovery` of deploy/compose.yaml, and for the pods of the Helm chart.
need docker
if ! has_image "$COREDNS_IMAGE"; then
    from_conda coredns=1.8.4 coredns
    program=$(realpath "$cache/bin/coredns")
    import_program "$COREDNS_IMAGE" "ENTRYPOINT [\"$program\"]" "$program"
fi
if ! has_image "$TRAEFIK_IMAGE"; then
    need traefik
    program=$(realpath "$cache/bin/traefik")
    import_program "$TRAEFIK_IMAGE" "ENTRYPOINT [\"$program\"]" "$program"
fi
if ! has_image "$PYTHON_IMAGE"; then
    [ -x /usr/bin/python3 ] || add python3
    library=$(/usr/bin/python3 -c 'import sysconfig; print(sysconfig.get_path("stdlib"))')
    import_program "$PYTHON_IMAGE" 'CMD ["python3"]' /usr/bin/python3 "$library"
fi
