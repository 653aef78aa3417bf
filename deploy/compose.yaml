# Five daemons and a Prometheus that watches them; with `--profile grafana`, dashboards. For docker-compose 1.29 and
# later, and for `docker compose`.
#
#   docker-compose -f deploy/compose.yaml up --detach
#   docker-compose -f deploy/compose.yaml up --detach --scale rumor=25
#   docker-compose -f deploy/compose.yaml down --volumes
#
# RUMOR_IMAGE, PROMETHEUS_IMAGE, GRAFANA_IMAGE   which images
# PROMETHEUS_PORT, GRAFANA_PORT                  at which ports of this host's loopback (9090, 3000)

services:
  # Creates the secret, the access file and the token for Prometheus at the first start.
  init:
    image: ${RUMOR_IMAGE:-rumor}
    command: init /credentials --metrics-token /data/metrics.token
    environment: &credentials
      RUMOR_SECRET_FILE: /credentials/cluster.secret
      RUMOR_ACCESS_FILE: /credentials/access
    volumes:
      - credentials:/credentials
      - metrics-token:/data
    network_mode: none
    healthcheck:
      disable: true
    cap_drop: [ALL]
    security_opt: ["no-new-privileges:true"]

  rumor:
    image: ${RUMOR_IMAGE:-rumor}
    # The name `rumor` resolves to the addresses of all daemons.
    command: daemon --seeds rumor:7400
    environment: *credentials
    depends_on: &after-init
      init:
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
    # Who left for good ends with 0, and is not started again.
    restart: on-failure
    # The default of 10 seconds can be too short to save many keys.
    stop_grace_period: 60s
    read_only: true
    # The transport unpacks its native part there.
    tmpfs: /tmp:exec,size=16m
    cap_drop: [ALL]
    security_opt: ["no-new-privileges:true"]

  prometheus:
    image: ${PROMETHEUS_IMAGE:-prom/prometheus:v3.5.0}
    command:
      - --config.file=/etc/prometheus/prometheus.yaml
      - --storage.tsdb.path=/prometheus
      - --storage.tsdb.retention.time=15d
    ports:
      - "127.0.0.1:${PROMETHEUS_PORT:-9090}:9090"
    volumes:
      - ./prometheus:/etc/prometheus:ro
      - prometheus:/prometheus
      - metrics-token:/run/secrets/rumor:ro
    # This group can read the token.
    group_add: ["65532"]
    depends_on: *after-init
    restart: unless-stopped

  grafana:
    profiles: [grafana]
    image: ${GRAFANA_IMAGE:-grafana/grafana:12.0.2}
    environment:
      # Whoever reaches it may look; to change something, log in as admin.
      GF_AUTH_ANONYMOUS_ENABLED: "true"
      GF_AUTH_ANONYMOUS_ORG_ROLE: Viewer
      GF_DASHBOARDS_DEFAULT_HOME_DASHBOARD_PATH: /var/lib/grafana/dashboards/cluster.json
      GF_ANALYTICS_REPORTING_ENABLED: "false"
    ports:
      - "127.0.0.1:${GRAFANA_PORT:-3000}:3000"
    volumes:
      - ./grafana/provisioning:/etc/grafana/provisioning:ro
      - ./grafana/dashboards:/var/lib/grafana/dashboards:ro
      - grafana:/var/lib/grafana
    restart: unless-stopped

volumes:
  credentials:
  metrics-token:
  prometheus:
  grafana:
