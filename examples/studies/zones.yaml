# How much gossip crosses zones?
# README.md has the method and the answer.
# The settings are dskit's. Each second, one node of the cluster has an update of 200 bytes.
nodes: [30, 90, 270]
protocol: swim
parameters:
  probeInterval: 5s
  probeTimeout: 2s
  retransmitMult: [2, 4]
  tcpFallback: false
  reconnectInterval: 0s
streamTimeout: 2s
latency: regions
regions:
  names: [a, b, c]
  ms: [[0.2, 1, 1], [1, 0.2, 1], [1, 1, 0.2]]
items: 120
itemInterval: 1s
itemSize: 200B
duration: 125s
repetitions: 6
outcome: cross_region_bytes_per_s
by: nodes
