# How fast can 50 nodes be restarted before peers report a failure? docs/guides/rollouts.md has the answer.
nodes: 50
protocol: swim
preset: memberlist
latency: 1ms
faults:
  loss: 0.02
  rollingRestart:
    at: 0s
    batch: 10
    down: [2s, 10s, 20s, 30s, 45s, 60s, 90s]
    wait: [0s, 10s, 60s]
    leave: true
repetitions: 30
outcome: mistaken_leaves
by: rollingRestartDown
