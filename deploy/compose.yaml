# Any number of daemons, and a Prometheus that watches them; with `--profile grafana`, dashboards; with
# `--profile discovery`, the Consul API, DNS, and an application behind Traefik. For Compose 1.29 and later.
#
#   docker compose -f deploy/compose.yaml up --build --detach --scale rumor=25
#
# `down` abandons the data of these daemons, and a restart of Docker leaves them stopped. ../compose.yaml keeps both.
#
# Each mounted directory of the clone has the option `z`, without which SELinux denies a container access to it.

x-init: &init
  image: ${RUMOR_IMAGE:-rumor}
  # Only the service `init` builds or pulls this image.
  pull_policy: never
  environment: &credentials
    RUMOR_SECRET_FILE: /credentials/cluster.secret
    RUMOR_ACCESS_FILE: /credentials/access
  network_mode: none
  healthcheck:
    disable: true
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]

services:
  # Creates the secret, the access file and the token for Prometheus at the first start.
  init:
    <<: *init
    build:
      context: ..
      # Repeats the default of the Dockerfile, because Compose 1 would pass an empty value.
      args:
        BUILD_IMAGE: ${BUILD_IMAGE:-maven:3.9-eclipse-temurin-25-noble}
    pull_policy: if_not_present
    # Without any right `discover`, Prometheus would log an error whenever it asks for services.
    command: init /credentials --metrics-token /data/metrics.token --as prometheus --allow 'discover prometheus'
    volumes:
      - credentials:/credentials
      - metrics-token:/data

  # No daemon mounts the volume of the admin token, so no member can grant access.
  init-admin:
    <<: *init
    depends_on: &after-init
      init:
        condition: service_completed_successfully
    command: init /credentials --as compose-admin --allow admin --token-file /data/token
    volumes: ["credentials:/credentials", "admin-token:/data"]

  # Writes the certificate with which Prometheus and other HTTPS clients verify the daemons.
  init-ca:
    <<: *init
    depends_on: *after-init
    command: authority --output /data/ca.crt
    volumes: ["credentials:/credentials:ro", "ca:/data"]

  # Runs one command with the admin token. The profile keeps `up` from starting it.
  admin:
    profiles: [admin]
    image: ${RUMOR_IMAGE:-rumor}
    pull_policy: never
    command: access list
    environment:
      RUMOR_NODE: rumor
      RUMOR_TOKEN_FILE: /data/token
    volumes: ["admin-token:/data:ro"]
    healthcheck:
      disable: true
    cap_drop: [ALL]
    security_opt: ["no-new-privileges:true"]

  rumor: &daemon
    image: ${RUMOR_IMAGE:-rumor}
    pull_policy: never
    # The name `rumor` resolves to the addresses of all daemons.
    command: daemon --seeds rumor:7400
    environment:
      <<: *credentials
      RUMOR_HTTP_HOSTS: rumor
      RUMOR_HTTPS_AUTHORITY: "true"
    depends_on:
      init-admin:
        condition: service_completed_successfully
    # Each daemon gets a free port on the loopback address of the host.
    ports:
      - "127.0.0.1::7500"
    # The volume of each daemon has no name, so that there may be any number; it stays when its container is made anew.
    volumes:
      - /data
      - credentials:/credentials:ro
    deploy:
      replicas: 5
      resources:
        limits:
          memory: 1G
    # After `rumor leave`, a daemon exits with 0 and must not start again.
    restart: on-failure
    # The default of 10 seconds can be too short to save many keys.
    stop_grace_period: 60s
    read_only: true
    # The transport unpacks its native part there.
    tmpfs: /tmp:exec,size=16m
    cap_drop: [ALL]
    security_opt: ["no-new-privileges:true"]

  prometheus:
    image: ${PROMETHEUS_IMAGE:-prom/prometheus:v3.13.7}
    command:
      - --config.file=/etc/prometheus/prometheus.yaml
      - --storage.tsdb.path=/prometheus
      - --storage.tsdb.retention.time=15d
    ports:
      - "127.0.0.1:${PROMETHEUS_PORT:-9090}:9090"
    volumes:
      - ./prometheus:/etc/prometheus:ro,z
      - prometheus:/prometheus
      - metrics-token:/run/secrets/rumor:ro
      - ca:/run/rumor:ro
    # This group can read the token.
    group_add: ["65532"]
    depends_on:
      init-ca: {condition: service_completed_successfully}
    restart: unless-stopped

  grafana:
    profiles: [grafana]
    image: ${GRAFANA_IMAGE:-grafana/grafana:13.4.1}
    environment:
      # Whoever reaches it may look; to change something, log in as admin.
      GF_AUTH_ANONYMOUS_ENABLED: "true"
      GF_AUTH_ANONYMOUS_ORG_ROLE: Viewer
      GF_DASHBOARDS_DEFAULT_HOME_DASHBOARD_PATH: /var/lib/grafana/dashboards/cluster.json
      GF_ANALYTICS_REPORTING_ENABLED: "false"
    ports:
      - "127.0.0.1:${GRAFANA_PORT:-3000}:3000"
    volumes:
      - ./grafana/provisioning:/etc/grafana/provisioning:ro,z
      - ./grafana/dashboards:/var/lib/grafana/dashboards:ro,z
      - grafana:/var/lib/grafana
    restart: unless-stopped

  # A member that serves the Consul API and DNS. There is only one, because an application must send all requests
  # about its instance to the same daemon.
  agent:
    <<: *daemon
    profiles: [discovery]
    hostname: agent
    environment:
      <<: *credentials
      RUMOR_HTTP_HOSTS: agent.rumor
      RUMOR_HTTPS_AUTHORITY: "true"
    # With --transient, the cluster does not wait for this member after you have stopped it.
    command: >-
      daemon --seeds rumor:7400 --transient --consul-http 0.0.0.0:8500 --dns 0.0.0.0:53
      --check-networks ${CHECK_NETWORKS:-10.0.0.0/8,172.16.0.0/12,192.168.0.0/16},${DNS_NETWORK:-198.18.53}.0/24
    depends_on:
      rumor: {condition: service_started}
      init-ca: {condition: service_completed_successfully}
      init-web: {condition: service_completed_successfully}
      init-traefik: {condition: service_completed_successfully}
    ports:
      - "127.0.0.1::7500"
      - "127.0.0.1:${CONSUL_PORT:-8500}:8500"
      - "127.0.0.1:${DNS_PORT:-8600}:53/udp"
      - "127.0.0.1:${DNS_PORT:-8600}:53/tcp"
    networks:
      default: {aliases: [agent.rumor]}
      dns:
        ipv4_address: &name-server ${DNS_NETWORK:-198.18.53}.53
    sysctls:
      net.ipv4.ip_unprivileged_port_start: 53
    deploy:
      resources:
        limits:
          memory: 1G

  # Each token has its own volume, so that a container can read no other credentials.
  init-web: &init-client
    <<: *init
    profiles: [discovery]
    depends_on: *after-init
    command: init /credentials --as web --allow 'register web' --bearer-file /data/token
    volumes: ["credentials:/credentials", "web-token:/data"]

  init-traefik:
    <<: *init-client
    command: init /credentials --as traefik --allow 'discover *' --bearer-file /data/token
    volumes: ["credentials:/credentials", "traefik-token:/data"]

  init-prometheus:
    <<: *init-client
    command: init /credentials --as prometheus --allow 'discover *'
    volumes: ["credentials:/credentials"]

  # The example application. Each container registers itself.
  web:
    <<: &consul-client
      profiles: [discovery]
      depends_on: [agent]
      # This group can read the token.
      user: "65534:65532"
      environment:
        CONSUL_HTTP_ADDR: https://agent.rumor:8500
        CONSUL_HTTP_TOKEN_FILE: /run/secrets/rumor/token
        CONSUL_CACERT: /run/rumor/ca.crt
      restart: unless-stopped
      read_only: true
      cap_drop: [ALL]
      security_opt: ["no-new-privileges:true"]
    image: ${PYTHON_IMAGE:-python:3.13-slim}
    command: python3 /example/web.py --reachable-from rumor
    volumes: ["./example:/example:ro,z", "web-token:/run/secrets/rumor:ro", "ca:/run/rumor:ro"]
    # These two lines let a container resolve names such as web.service.consul.
    networks: [default, dns]
    dns: [*name-server]
    deploy:
      replicas: 2

  traefik:
    <<: *consul-client
    image: ${TRAEFIK_IMAGE:-traefik:v3.7.23}
    command:
      - --entryPoints.web.address=:8000
      - --providers.consulCatalog.endpoint.address=agent.rumor:8500
      - --providers.consulCatalog.endpoint.scheme=https
      - --providers.consulCatalog.endpoint.tls.ca=/run/rumor/ca.crt
      - --providers.consulCatalog.exposedByDefault=false
      - --providers.consulCatalog.refreshInterval=1s
      - --global.checkNewVersion=false
      - --global.sendAnonymousUsage=false
    ports:
      - "127.0.0.1:${TRAEFIK_PORT:-8000}:8000"
    volumes: ["traefik-token:/run/secrets/rumor:ro", "ca:/run/rumor:ro"]

networks:
  # Docker needs a fixed address for a name server. This range is neither public nor in the pools of Docker.
  dns:
    internal: true
    ipam:
      config:
        - subnet: ${DNS_NETWORK:-198.18.53}.0/24
          ip_range: ${DNS_NETWORK:-198.18.53}.128/25

volumes:
  admin-token:
  web-token:
  traefik-token:
  ca:
  credentials:
  metrics-token:
  prometheus:
  grafana:
