# Runs the example shop. compose.yaml mounts the shop at /shop, and the Python client at /client.
ARG DEBIAN_IMAGE=debian:stable-slim
FROM ${DEBIAN_IMAGE}
RUN apt-get update && apt-get install --yes --no-install-recommends gunicorn python3-cachetools \
    && rm -rf /var/lib/apt/lists/*
COPY --chown=65532 settings.py /etc/gunicorn/

# This user owns the token that `rumor init` creates.
USER 65532:65532
WORKDIR /shop
ENV PYTHONPATH=/client
EXPOSE 8000
HEALTHCHECK --interval=2s --start-period=5m CMD [ "$(find /tmp -name 'ready-*' | wc -l)" -ge 4 ]
CMD ["gunicorn", "--config", "/etc/gunicorn/settings.py", "--bind", "0.0.0.0:8000", "--workers", "4", "shop:app"]
