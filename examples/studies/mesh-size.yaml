# Can gossipsub's mesh be smaller, to save bandwidth, without harm?
# README.md has the method and the answer.
nodes: 200
protocol: gossipsub
preset: ethereum
parameters: {d: [8, 6, 4, 3, 2]}
streams: [tcp, quic]
latency: regions
itemSize: 16KiB
items: 40
faults: {crash: {share: [0, 0.3], at: 0s}}
repetitions: 200
require: [delivery_p99_ms<=500ms, delivered>=0.999]
minimize: bytes_per_item
