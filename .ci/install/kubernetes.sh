# shellcheck shell=bash
need ip nft openssl python3
command -v helm >/dev/null || from_conda kubernetes-helm=4.2 helm
command -v kubectl >/dev/null || from_conda kubernetes-client=1.34 kubectl
command -v kube-apiserver >/dev/null || from_conda kubernetes-server=1.34 kube-apiserver
command -v kube-proxy >/dev/null || from_conda kubernetes-server=1.34 kube-proxy
command -v etcd >/dev/null || from_conda etcd etcd
