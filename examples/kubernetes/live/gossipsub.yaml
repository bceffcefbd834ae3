# How fast does gossipsub spread an item over the real network of your cluster? 40 nodes run in 4 pods, by real timers and
# connections. Each of the 5 runs takes 15 seconds.
#   kubectl -n gossip apply -f examples/kubernetes/live
# The same with a table that has the prediction beside the measurement:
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
  # latency: 50ms would emulate a wide network on top of the real one.
  nodesPerHost: 10 # default: a pod for each node, up to 100 pods
