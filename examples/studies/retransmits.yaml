# Which retransmit multiplier reaches everybody?
# README.md has the method and the answer.
# Without push-pull, what is delivered is what gossip alone achieves.
nodes: [4, 9, 32]
protocol: swim
parameters: {retransmitMult: [1, 2, 3, 4, 6], pushPullInterval: 0s}
latency: 1ms
faults: {loss: 0.05}
items: 100
repetitions: 20
outcome: delivered
by: retransmitMult
panels: none
