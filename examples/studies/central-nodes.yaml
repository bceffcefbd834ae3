# Does it help to prefer central partners?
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
  - {algorithm: betweenness_weighted, factor: 1, weightingParamA: 0}
  - {algorithm: eigenvector_weighted, factor: 1, weightingParamA: 0}
  - {algorithm: hub_score_weighted, factor: 1, weightingParamA: 0}
  - betweenness_community_probabilities
  - eigenvector_community_probabilities
  - hub_score_community_probabilities
repetitions: 20
