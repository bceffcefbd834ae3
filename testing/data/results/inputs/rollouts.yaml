nodes: 4
protocol: [swim, scuttlebutt]
preset: [mimir, quickwit]
itemInterval: 10s
itemSize: 20kB
faults:
  loss: 0.1
  rollingRestart: {count: 2, at: 1s, wait: 0s}
  leave: {count: 1, at: 10s, grace: 200s}
repetitions: 2
seed: 7
