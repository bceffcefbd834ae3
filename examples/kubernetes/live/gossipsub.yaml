# How fast does gossipsub spread an item over the real network of your cluster? 40 nodes run in 4 pods, with real timers and
# connections. Each of the 5 runs takes 15 seconds.
#   kubectl -n gossip apply -f examples/kubernetes/live
# To also print a table that compares the measurement with its prediction:
#   gossip run examples/kubernetes/live --on kubernetes --namespace gossip
apiVersion: gossip.io/v1
kind: Simulation
metadata:
  name: gossipsub-live
spec:
  live: true
  protocol: gossipsub
  nodes: 40
  items: 10
  itemInterval: 500ms
  warmUp: 5s # for the mesh to form
  duration: 10s
  # latency: 50ms would emulate a wide-area network on top of the real one.
  nodesPerHost: 10 # default: a pod for each node, up to 100 pods
