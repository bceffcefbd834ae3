# When does flood publishing hurt a slow uplink?
# README.md has the method and the answer.
nodes: 100
peers: 50
protocol: gossipsub
preset: ethereum
parameters: {floodPublish: [false, true]}
latency: 10ms..150ms
itemSize: [1KiB, 8KiB, 32KiB, 128KiB]
upload: [20Mbit, 200Mbit]
items: 5
itemInterval: 12s
warmUp: 20s
repetitions: 6
by: itemSize
panels: upload
