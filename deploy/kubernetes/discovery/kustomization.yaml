# Adds the Consul API and DNS to the StatefulSet or the DaemonSet, like discovery.enabled in the Helm chart.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
resources:
  - dns-service.yaml
patches:
  - target: {kind: StatefulSet|DaemonSet, name: rumor}
    patch: |
      - {op: add, path: /spec/template/spec/containers/0/args/-, value: "--consul-http"}
      - {op: add, path: /spec/template/spec/containers/0/args/-, value: "0.0.0.0:8500"}
      - {op: add, path: /spec/template/spec/containers/0/args/-, value: "--dns"}
      - {op: add, path: /spec/template/spec/containers/0/args/-, value: "0.0.0.0:8600"}
      - {op: add, path: /spec/template/spec/containers/0/args/-, value: "--check-networks"}
      - {op: add, path: /spec/template/spec/containers/0/args/-, value: "10.0.0.0/8,172.16.0.0/12,192.168.0.0/16"}
      - {op: add, path: /spec/template/spec/containers/0/ports/-, value: {name: consul, containerPort: 8500}}
      - {op: add, path: /spec/template/spec/containers/0/ports/-, value: {name: dns, containerPort: 8600, protocol: UDP}}
  # DNS answers contain the advertised name. The short one, such as rumor-0.rumor, would be in Rumor's own zone.
  - target: {kind: StatefulSet, name: rumor}
    patch: |
      - {op: test, path: /spec/template/spec/containers/0/args/7, value: --advertise}
      - op: replace
        path: /spec/template/spec/containers/0/args/8
        value: $(POD_NAME).rumor.$(POD_NAMESPACE).svc.cluster.local:7400
  # Only the daemon that has registered an instance can update or remove it. Kubernetes allows at most one day.
  - target: {kind: Service, name: rumor-client}
    patch: |
      - {op: add, path: /spec/sessionAffinity, value: ClientIP}
      - {op: add, path: /spec/sessionAffinityConfig, value: {clientIP: {timeoutSeconds: 86400}}}
      - {op: add, path: /spec/ports/-, value: {name: consul, port: 8500, targetPort: consul}}
