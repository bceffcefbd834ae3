# Does Plumtree's tree survive many senders?
# README.md has the method and the answer.
nodes: 200
peers: 5
protocol: plumtree
parameters: {graftTimeout: [80ms, 300ms, 1s]}
latency: 10ms..150ms
source: [0, random]
items: 100
itemInterval: [100ms, 3s]
repetitions: 6
outcome: later_duplicates
by: graftTimeout
panels: itemInterval
details: true
