# kubectl apply --kustomize deploy/kubernetes
#
# servicemonitor.yaml is not among these: only a cluster with the Prometheus operator knows what that is.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - services.yaml
  - statefulset.yaml
  - disruption-budget.yaml
# For the Consul API and DNS:
#components: [discovery]
