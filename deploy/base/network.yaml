# Denies connections to the operator. played/network.yaml allows Prometheus to read its metrics.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: gossip-operator
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: gossip
      app.kubernetes.io/component: operator
  policyTypes: [Ingress]
---
# Allows connections to the web UI from namespaces with the label gossip.io/page=true, for example from a proxy: `kubectl label
# namespace ingress-nginx gossip.io/page=true`. Port-forwards always work, because they come from the pod's own machine, and
# NetworkPolicies do not apply to these.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: gossip-page
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: gossip
      app.kubernetes.io/component: page
  policyTypes: [Ingress]
  ingress:
    - from:
        - namespaceSelector:
            matchLabels:
              gossip.io/page: "true"
      ports:
        - protocol: TCP
          port: 8080
