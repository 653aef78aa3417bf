# Five daemons that keep their data through `down` and through a restart of Docker, and a Prometheus that watches them.
#
# The profile `shop` adds a web shop beside three of them.
#
#   docker compose --profile shop up --build --wait
#   docker compose exec n4 rumor broadcast --topic cache.pages /prices --wait handled
#
# The settings of the other services are in deploy/compose.yaml. docs/guides/docker.md explains both files.

# deploy/compose.yaml uses the name `rumor`.
name: rumor-cluster

x-daemon: &daemon
  extends: {file: deploy/compose.yaml, service: rumor}
  deploy: {replicas: 1}
  restart: unless-stopped

# Each container has four workers, and each worker has its own cache.
x-shop: &shop
  profiles: [shop]
  build:
    context: deploy/example/gunicorn
    args:
      DEBIAN_IMAGE: ${DEBIAN_IMAGE:-debian:stable-slim}
  volumes:
    - ./deploy/example/shop:/shop:ro,z
    - ./client/python:/client:ro,z
    - shop-token:/run/secrets/rumor:ro
  restart: unless-stopped
  read_only: true
  tmpfs: /tmp:size=16m
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]

x-shop-environment: &shop-environment
  RUMOR_TOKEN_FILE: /run/secrets/rumor/token

x-shop-files: &shop-files
  init-shop: {condition: service_completed_successfully}

services:
  # The seeds, Prometheus and the service `admin` find all daemons under the name `rumor`. Each daemon has a second name
  # for applications without a client of Rumor, because the authority does not certify the name of a member.
  n1:
    <<: *daemon
    hostname: n1
    volumes: ["n1:/data"]
    networks: {default: {aliases: [rumor, n1.rumor]}}
    environment: {RUMOR_HTTP_HOSTS: "rumor,n1.rumor"}
  n2:
    <<: *daemon
    hostname: n2
    volumes: ["n2:/data"]
    networks: {default: {aliases: [rumor, n2.rumor]}}
    environment: {RUMOR_HTTP_HOSTS: "rumor,n2.rumor"}
  n3:
    <<: *daemon
    hostname: n3
    volumes: ["n3:/data"]
    networks: {default: {aliases: [rumor, n3.rumor]}}
    environment: {RUMOR_HTTP_HOSTS: "rumor,n3.rumor"}
  n4:
    <<: *daemon
    hostname: n4
    volumes: ["n4:/data"]
    networks: {default: {aliases: [rumor, n4.rumor]}}
    environment: {RUMOR_HTTP_HOSTS: "rumor,n4.rumor"}
  n5:
    <<: *daemon
    hostname: n5
    volumes: ["n5:/data"]
    networks: {default: {aliases: [rumor, n5.rumor]}}
    environment: {RUMOR_HTTP_HOSTS: "rumor,n5.rumor"}

  shop1:
    <<: *shop
    environment: {<<: *shop-environment, RUMOR_NODE: n1}
    depends_on: {<<: *shop-files, n1: {condition: service_healthy}}
    ports: ["127.0.0.1:${SHOP1_PORT:-8001}:8000"]
  shop2:
    <<: *shop
    environment: {<<: *shop-environment, RUMOR_NODE: n2}
    depends_on: {<<: *shop-files, n2: {condition: service_healthy}}
    ports: ["127.0.0.1:${SHOP2_PORT:-8002}:8000"]
  shop3:
    <<: *shop
    environment: {<<: *shop-environment, RUMOR_NODE: n3}
    depends_on: {<<: *shop-files, n3: {condition: service_healthy}}
    ports: ["127.0.0.1:${SHOP3_PORT:-8003}:8000"]
  init-shop:
    extends: {file: deploy/compose.yaml, service: init-admin}
    profiles: [shop]
    command: init /credentials --as shop --allow 'read cache.* get flags/' --token-file /data/token
    volumes: ["shop-token:/data"]

  init:
    extends: {file: deploy/compose.yaml, service: init}
  init-admin:
    extends: {file: deploy/compose.yaml, service: init-admin}
  init-ca:
    extends: {file: deploy/compose.yaml, service: init-ca}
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
  shop-token:
  ca:
  credentials:
  metrics-token:
  prometheus:
  grafana:
