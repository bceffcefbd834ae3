apiVersion: gossip.io/v1
kind: Graph
metadata:
  name: hill
  labels: {series: villages}
spec:
  graphType: village
  valueList: "5,4,3,2,1,0"
  graphProperties: {density: "0.4", households: 6}
  adjacencyList:
    - "0 1 2,"
    - "1 2,"
    - "2 3,"
    - "3 4 5,"
    - "4 5,"
    - "5,"
---
apiVersion: gossip.io/v1
kind: Graph
metadata:
  name: lake
  labels: {series: villages}
spec:
  adjacencyList:
    - "3 7,"
    - "7 9 11,"
    - "9 11 20,"
    - "11,"
    - "20 3,"
---
apiVersion: gossip.io/v1
kind: Simulation
metadata:
  name: villages
spec:
  graphSelector: {matchLabels: {series: villages}}
  algorithm: weighted_factor_memory
  repetitions: 2
  randomInitialization: false
  factor: [1.5, 3]
  favor: inside
  simulationProperties: {season: winter}
