# When does flood publishing hurt a slow uplink? With flood publishing, the source sends an item to all its 50 peers instead of
# only to its mesh. This saves hops, but all copies share the source's uplink. The cost in bandwidth is discussed in
# https://github.com/vacp2p/nim-libp2p/issues/854.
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
