# Does it help to favor partners in other communities?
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
  - community_based
  - {algorithm: weighted_factor, factor: [1.25, 1.5, 1.75, 2, 2.25, 2.5, 2.75, 3]}
  - community_probabilities
  - {algorithm: community_probabilities_memory, priorPartnerFactor: [0.25, 0.5, 0.75]}
  - {algorithm: community_probabilities_complex_memory, priorPartnerFactor: [0.25, 0.5, 0.75]}
favor: outside
repetitions: 20
