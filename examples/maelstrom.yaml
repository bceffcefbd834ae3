# The broadcast exercise of Gossip Glomers, for a program of your own:
#   gossip run examples/maelstrom.yaml --protocol ./mine.wasm
# It corresponds to maelstrom test -w broadcast --node-count 25 --time-limit 20 --rate 100 --latency 100.
apiVersion: gossip.io/v1
kind: Simulation
metadata:
  name: maelstrom
spec:
  graphSelector:
    matchLabels:
      series: maelstrom
  protocol: flood
  latency: 100ms
  # Half of the 100 operations per second are broadcasts, and the others are reads.
  items: 1000
  itemInterval: 20ms
  repetitions: 1
  seed: 1
---
# Maelstrom's default topology.
apiVersion: gossip.io/v1
kind: Graph
metadata:
  name: grid-5-5
  labels:
    series: maelstrom
spec:
  graphType: grid
  origin:
    family: grid
    parameters:
      columns: 5
      rows: 5
      torus: false
    seed: 1
    connect: edges
    generator: 1
  graphProperties:
    columns: 5
    rows: 5
    torus: false
  adjacencyList:
  - "0 1 5,"
  - "1 2 6,"
  - "2 3 7,"
  - "3 4 8,"
  - "4 9,"
  - "5 6 10,"
  - "6 7 11,"
  - "7 8 12,"
  - "8 9 13,"
  - "9 14,"
  - "10 11 15,"
  - "11 12 16,"
  - "12 13 17,"
  - "13 14 18,"
  - "14 19,"
  - "15 16 20,"
  - "16 17 21,"
  - "17 18 22,"
  - "18 19 23,"
  - "19 24,"
  - "20 21,"
  - "21 22,"
  - "22 23,"
  - "23 24,"
  - "24,"
