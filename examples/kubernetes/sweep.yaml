# How strongly should the villagers prefer the other village, and how strongly avoid recent partners? 4 values of factor and
# 5 of priorPartnerFactor give 20 executions with 100 runs each. These runs need no network: 2 workers share them and run
# them in memory. The results are the same as on one machine, byte for byte. The graph is in villages.yaml.
apiVersion: gossip.io/v1
kind: Simulation
metadata:
  name: villages-sweep
spec:
  graphSelector:
    matchLabels:
      name: villages
  algorithm: weighted_factor_memory
  favor: outside
  factor: [1, 2, 4, 8]
  priorPartnerFactor: [0.1, 0.25, 0.5, 0.75, 1]
  repetitions: 100
  start: source
  source: 0
  seed: 1
  deployment: memory
  parallelism: 2
  ttlSecondsAfterFinished: 3600 # then deletes the pods and their logs, but keeps the Simulation and its results
