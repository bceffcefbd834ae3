# How strongly should a node avoid neighbors that it has already contacted?
# README.md has the method and the answer.
graphs:
  generate:
    family: holme-kim
    nodeCount: 1000
    newEdges: 1..1.65?
    triangleProbability: 0..1?
    count: 17
    seed: 1
    values: true
algorithm:
  - default
  - betweenness_weighted
  - eigenvector_weighted
  - {algorithm: betweenness_weighted_complex_memory, priorPartnerFactor: [0.1, 0.2, 0.3, 0.4, 0.5]}
  - {algorithm: eigenvector_weighted_complex_memory, priorPartnerFactor: [0.1, 0.2, 0.3, 0.4, 0.5]}
factor: 1
weightingParamA: 0
repetitions: 20
