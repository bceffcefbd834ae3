# How long should nodes spread a rumor? Each node tells one neighbor per round. It stops after two exchanges in a row with
# nodes that knew the rumor already. Nodes have their own clocks.
apiVersion: gossip.io/v1
kind: Simulation
metadata:
  name: rumor
spec:
  graphSelector:
    matchLabels:
      name: gnutella
  protocol: push # or pull, push-pull (the default); push-sum and flow-updating compute a mean
  fanOut: 1 # neighbors per turn
  interest:
    after: feedback # blind counts all exchanges, not only those with nodes that knew the rumor
    by: counter # coin loses interest with probability 1 / k instead
    k: 2
  start: source
  sources: 1
  schedule: asynchronous
  clock:
    rate: 1 # turns per round of each node, or degree
  repetitions: 30
  seed: 1
