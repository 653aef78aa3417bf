# Five daemons that keep their data through `down` and through a restart of Docker, and a Prometheus that watches them.
#
#   docker compose up --build --wait
#   docker compose exec n1 rumor broadcast hello
#   docker compose exec n4 rumor read
#
# The settings of the services are in deploy/compose.yaml. docs/guides/docker.md explains both files.

# deploy/compose.yaml uses the name `rumor`.
name: rumor-cluster

x-daemon: &daemon
  extends: {file: deploy/compose.yaml, service: rumor}
  deploy: {replicas: 1}
  restart: unless-stopped
  # The seeds, Prometheus and the service `admin` find all daemons under this name.
  networks: {default: {aliases: [rumor]}}

services:
  n1: {<<: *daemon, hostname: n1, volumes: ["n1:/data"]}
  n2: {<<: *daemon, hostname: n2, volumes: ["n2:/data"]}
  n3: {<<: *daemon, hostname: n3, volumes: ["n3:/data"]}
  n4: {<<: *daemon, hostname: n4, volumes: ["n4:/data"]}
  n5: {<<: *daemon, hostname: n5, volumes: ["n5:/data"]}

  init:
    extends: {file: deploy/compose.yaml, service: init}
  init-admin:
    extends: {file: deploy/compose.yaml, service: init-admin}
  admin:
    extends: {file: deploy/compose.yaml, service: admin}
  prometheus:
    extends: {file: deploy/compose.yaml, service: prometheus}
  grafana:
    extends: {file: deploy/compose.yaml, service: grafana}

volumes:
  n1:
  n2:
  n3:
  n4:
  n5:
  admin-token:
  credentials:
  metrics-token:
  prometheus:
  grafana:
