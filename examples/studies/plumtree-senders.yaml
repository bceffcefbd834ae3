# Does Plumtree's tree survive many senders? Corrosion changed the protocol to keep it stable, in
# https://github.com/superfly/corrosion/pull/492. Here node 0 publishes all items, or each comes from a random node. Items overlap if
# they are 100 ms apart. A tree that stands delivers no duplicates after the first item; flooding would deliver 3 to each node.
# With many senders, it stands only if items do not overlap and nodes wait long before they graft, which slows delivery.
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
