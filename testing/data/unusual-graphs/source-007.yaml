apiVersion: gossip.io/v1
kind: Simulation
metadata: {name: s1}
spec:
  graphSelector: {matchLabels: {name: ids}}
  algorithm: default
  start: source
  repetitions: 2
  seed: 1
  source: 007
