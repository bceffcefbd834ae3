apiVersion: gossip.io/v1
kind: Graph
metadata:
  name: labels
  labels: {}
spec:
  adjacencyList:
    - 0 1 2
    - 1 2
    - 2 3
    - 3 4 5
    - 4 5
    - "5"
  nodeLabels:
    - Jean Valjean
    - a,b
    - $HOME ${x}
    - "no"
    - Éponine's `id`
    - '"#1"'
---
apiVersion: gossip.io/v1
kind: Simulation
metadata:
  name: labels-betweenness-weighted-memory
spec:
  graphSelector:
    matchLabels:
      name: labels
  algorithm: betweenness_weighted_memory
  repetitions: 2
  factor:
    - 1
    - 4
  favor: outside
  seed: 1
  deployment: node-services
  keep: 10min
  nodesPerHost: 3
  tls: true
