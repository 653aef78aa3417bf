# kubectl apply --kustomize deploy/kubernetes/daemonset
#
# A second cluster on the same nodes needs another namespace and another hostPath.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - services.yaml
  - daemonset.yaml
# For the Consul API and DNS:
#components: [../discovery]
