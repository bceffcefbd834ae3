# Two villages of ten houses each, connected by two roads. A rumor starts at house 0. Does it spread faster if people prefer
# to talk to the other village? On a cluster, each house is a node service in its own pod:
#   kubectl -n gossip apply -f examples/kubernetes/villages.yaml
# The same in memory: gossip run examples/kubernetes/villages.yaml
apiVersion: gossip.io/v1
kind: Graph
metadata:
  name: villages
  labels:
    series: villages
spec:
  graphType: two-villages
  adjacencyList:
  - "0 1 3 4 6 9,"
  - "1 2 5 6 9,"
  - "2 3 4 7,"
  - "3 4 14,"
  - "4 5 8,"
  - "5 6,"
  - "6 7 8,"
  - "7 8 18,"
  - "8 9,"
  - "9,"
  - "10 11 14 17 19,"
  - "11 12 13 14,"
  - "12 13 15,"
  - "13 14 17 18,"
  - "14 15 18 19,"
  - "15 16,"
  - "16 17 19,"
  - "17 18,"
  - "18 19,"
  - "19,"
---
apiVersion: gossip.io/v1
kind: Simulation
metadata:
  name: villages
spec:
  graphSelector:
    matchLabels:
      name: villages # or series: villages, for all graphs with that label, one after the other
  algorithm: weighted_factor
  favor: outside
  factor: [1.5]
  repetitions: 10
  start: source
  source: 0
  seed: 1 # default: a random seed, reported in status.seed
  # deployment: hosts would give hosts, which are faster and encrypt exchanges, but do not serve gossip.Gossip.
  nodesPerHost: 1 # gives 20 pods; 5 would give 4
  startDeadlineSeconds: 300 # if a pod is not ready by then, all pods are deleted
