# Which strategy is fastest on a real peer-to-peer network?
# README.md has the method and the answer.
graphs: ../gnutella.yaml
algorithm:
  - default
  - community_based
  - {algorithm: weighted_factor, factor: [1.25, 1.5, 1.75, 2, 2.25, 2.5, 2.75, 3]}
  - community_probabilities
  - {algorithm: community_probabilities_complex_memory, priorPartnerFactor: [0.1, 0.3, 0.5]}
  - {algorithm: betweenness_weighted, factor: 1, weightingParamA: 0}
  - algorithm: betweenness_weighted_complex_memory
    factor: 1
    weightingParamA: 0
    priorPartnerFactor: [0.1, 0.3, 0.5]
favor: outside
repetitions: 80
