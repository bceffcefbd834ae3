apiVersion: v1
kind: Namespace
metadata:
  name: simulations
  labels:
    # An operator with deploy/cluster-reader runs Simulations in all namespaces with this label.
    gossip.io/simulations: "true"
    pod-security.kubernetes.io/enforce: restricted
    pod-security.kubernetes.io/warn: restricted
