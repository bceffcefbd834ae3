# Allowed connections, if the network plugin enforces NetworkPolicies. The operator also creates a policy for each
# Simulation: only the runner and the hosts of the same Simulation can connect to its hosts, and hosts can connect only to
# each other. The same holds for node services, which also connect to their runner and to DNS.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: gossip-runner
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/managed-by: gossip-operator
    matchExpressions:
      - key: app.kubernetes.io/component
        operator: In
        values: [runner, worker]
  policyTypes: [Ingress]
  ingress:
    # The operator polls the progress.
    - from:
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: gossip
              app.kubernetes.io/component: operator
      ports:
        - protocol: TCP
          port: 8080
    # Node services get their variables, with TLS on 8443. Their own policy lets them connect to no other runner.
    - from:
        - podSelector:
            matchLabels:
              app.kubernetes.io/managed-by: gossip-operator
              app.kubernetes.io/component: host
      ports:
        - protocol: TCP
          port: 8080
        - protocol: TCP
          port: 8443
---
# Allowed connections from all pods except hosts: to DNS servers (port 5353 with OpenShift, 8053 with Gardener), the API
# server, the storage, and the collector of traces. Their addresses differ between clusters, so only the ports are
# restricted. This excludes the metadata service of clouds, which uses port 80.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: gossip-calls
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: gossip
    matchExpressions:
      - key: app.kubernetes.io/component
        operator: In
        values: [operator, page, runner, worker, fetch]
  policyTypes: [Egress]
  egress:
    - ports:
        - protocol: UDP
          port: 53
        - protocol: UDP
          port: 5353
        - protocol: UDP
          port: 8053
        - protocol: TCP
          port: 53
        - protocol: TCP
          port: 443
          endPort: 65535
---
# Allows Prometheus to connect from a namespace with this label: `kubectl label namespace monitoring
# gossip.io/prometheus=true`.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: gossip-prometheus
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: gossip
    matchExpressions:
      - key: app.kubernetes.io/component
        operator: In
        values: [operator, page, runner, worker]
  policyTypes: [Ingress]
  ingress:
    - from:
        - namespaceSelector:
            matchLabels:
              gossip.io/prometheus: "true"
      ports:
        - protocol: TCP
          port: 8080
