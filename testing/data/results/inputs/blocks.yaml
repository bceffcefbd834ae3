nodes: 6
protocol: [flood, gossipsub, push-pull]
itemSize: 16KiB
items: 2
repetitions: 2
