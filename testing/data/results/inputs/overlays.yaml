nodes: 6
protocol: [hyparview, gossipsub+hyparview]
streams: [tcp, retransmitted]
items: 2
repetitions: 1
