# How much does IDONTWANT save, and when does it cost? Once a gossipsub node has an item, it sends IDONTWANT to its mesh, so
# that these peers do not send it another copy. It forwards the item only after the time `validate`. IDONTWANT saves a copy only
# if it arrives before the peer has queued that copy. So it saves most if validation is slow, and it can cost more than it saves
# if items are small. It is discussed in https://github.com/libp2p/specs/pull/548.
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
