# Can gossipsub's mesh be smaller, to save bandwidth, without harm? Ethereum's developers asked this in
# https://github.com/ethereum/consensus-specs/issues/2692. Here the mesh size d shrinks from Ethereum's 8, with all nodes up and with
# 30 % of them silent. As an example, "without harm" means that 99 % of the deliveries take at most half a second, and that 99.9 %
# happen at all. Latencies are those between eight regions of Azure, which Microsoft publishes under CC BY 4.0.
# An item exceeds the initial congestion window, so each hop over an idle TCP connection takes an extra round trip.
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
