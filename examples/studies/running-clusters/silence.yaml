# What is left of the gain of memory after many rounds without news?
# ../README.md has the method and the answer.
graphs:
  - generate: {family: random-regular, nodeCount: 100, degree: 8, seed: 1}
algorithm:
  - default
  - {algorithm: default_memory, priorPartnerFactor: 0.001}
  - {algorithm: default_complex_memory, priorPartnerFactor: [0.5, 0.1, 0.001]}
runningFor: [0, 40, 300, 1000, 3000, 6000]
start: source
repetitions: 400
