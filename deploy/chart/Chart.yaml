apiVersion: v2
name: gossip
description: An operator that runs gossip node services and simulations on Kubernetes
type: application
version: 0.3.0
appVersion: 0.3.0
kubeVersion: ">=1.31.0-0"
