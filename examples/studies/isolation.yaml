# Which settings survive a short isolation of one node?
# README.md has the method and the answer.
# The settings are dskit's. A run has one isolation and one node-hour, so a rate is also the number for each isolation.
nodes: 12
protocol: swim
parameters:
  probeInterval: 5s
  probeTimeout: 2s
  suspicionMult: [4, 6, 8]
  tcpFallback: false
  reconnectInterval: 0s
streamTimeout: 2s
latency: 1ms
faults:
  partition: {count: 1, from: 0s, until: [20s, 30s, 40s, 60s, 120s]}
duration: 5min
repetitions: 100
outcome: false_deaths
by: partitionUntil
