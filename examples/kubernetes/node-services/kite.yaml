# Krackhardt's kite, with a pod for each of its ten nodes. The runner drives the pods through gossip.Gossip:
#   kubectl -n gossip apply -f examples/kubernetes/node-services/kite.yaml
# Once it is complete, this prints how to reach them:
#   kubectl -n gossip get simulation kite -o jsonpath='{.status.kept.commands}'
# The same in memory: gossip run examples/kubernetes/node-services/kite.yaml --deployment memory
apiVersion: gossip.io/v1
kind: Graph
metadata:
  name: kite-n10
spec:
  adjacencyList:
  - "0 1 2 3 5,"
  - "1 3 4 6,"
  - "2 3 5,"
  - "3 4 5 6,"
  - "4 6,"
  - "5 6 7,"
  - "6 7,"
  - "7 8,"
  - "8 9,"
  - "9,"
---
apiVersion: gossip.io/v1
kind: Simulation
metadata:
  name: kite
spec:
  graphSelector:
    matchLabels:
      name: kite-n10
  algorithm: betweenness_weighted
  favor: outside
  factor: [1, 4]
  repetitions: 50
  seed: 1
  deployment: node-services
  keep: 10min # the pods stay up for this long after the last run
