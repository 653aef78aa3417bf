apiVersion: v2
name: rumor
description: Keys and broadcasts on every node, without servers
type: application
version: 0.8.0
appVersion: 0.8.0
# For internalTrafficPolicy.
kubeVersion: ">=1.26.0-0"
