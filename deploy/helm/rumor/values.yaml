# DaemonSet: one daemon on each node. StatefulSet: a fixed number of daemons with persistent volumes.
kind: DaemonSet

image:
  # Required: the name under which you have pushed the image.
  repository: ""
  # The default is the appVersion of the chart.
  tag: ""
  pullPolicy: IfNotPresent
imagePullSecrets: []

# An existing secret with the directory of `rumor init`. The daemons mount it at /credentials, so add no admin token.
secretName: rumor

# Runs without the secret, TLS and tokens. Every pod that reaches a daemon can then read and change everything.
insecure: false

clusterDomain: cluster.local

discovery:
  # Serves the Consul API and DNS, and lets health checks connect to the private IPv4 networks. To allow only the
  # network of your pods, set settings.check-networks. DNS has no tokens.
  enabled: false
  # A fixed address for the DNS service, so that the configuration of CoreDNS survives a reinstallation.
  dnsClusterIP: ""

# Options of `rumor daemon` without the dashes, such as `retain-for: 7d`. They replace those of the chart, except that
# `http-hosts` adds names. A value can use $(POD_NAME), $(POD_NAMESPACE) and $(NODE_NAME).
settings: {}

daemonSet:
  # The data directory on each node is HOSTPATH/NAMESPACE/RELEASE.
  hostPath: /var/lib/rumor-pods
  # The kubelet creates the directory for root. For another user, create it on each node with that owner.
  runAsUser: 0
  # Pods on a node without a daemon cannot connect, so the daemon tolerates all taints.
  tolerations:
    - operator: Exists

statefulSet:
  replicas: 5
  # Three times --retain-hard, twice --max-keys-bytes, and free space.
  storage: 4Gi
  storageClassName: ""
  tolerations: []

resources:
  requests:
    cpu: 100m
    memory: 256Mi
  limits:
    memory: 1Gi

nodeSelector:
  kubernetes.io/os: linux
affinity: {}
priorityClassName: ""
podAnnotations: {}
extraEnv: []
extraVolumes: []
extraVolumeMounts: []

# Needs the Prometheus operator, and a secret with the files metrics.token and ca.crt. See docs/guides/kubernetes.md.
serviceMonitor:
  enabled: false
  secretName: rumor-metrics
  labels: {}
