# Can a dead node be noticed in 3 s instead of 15, and how many false alarms does that cost?
# README.md has the method and the answer.
# A rate below 0.001 needs about 9,000 node-hours to show despite a few false deaths, so this takes about 12 minutes of CPU.
nodes: 16
protocol: swim
preset: consul-lan
algorithm:
  - {algorithm: default, parameters: {probeInterval: 1s, probeTimeout: 500ms, suspicionMult: 4}}
  - {algorithm: default, parameters: {probeInterval: 500ms, probeTimeout: 100ms, suspicionMult: 3}}
  - {algorithm: default, parameters: {probeInterval: 500ms, probeTimeout: 100ms, suspicionMult: [1, 2], retransmitMult: 6}}
latency: 1ms
faults: {loss: 0.05, crash: {count: 1, at: 10s}}
duration: 3h
repetitions: 200
require: false_deaths<0.001
minimize: all_dead_ms
