# How much does IDONTWANT save, and when does it cost?
# README.md has the method and the answer.
nodes: 100
protocol: gossipsub
preset: ethereum
parameters: {idontwant: [false, true], validate: [0ms, 10ms, 50ms, 200ms]}
latency: 10ms..150ms
itemSize: [1KiB, 128KiB]
upload: 100Mbit
items: 10
repetitions: 6
outcome: bytes_per_item
by: validate
panels: itemSize
