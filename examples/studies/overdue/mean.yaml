# The graphs of ../overdue.yaml, on which the nodes compute the mean of random values.
# ../README.md has the method and the answer.
graphs:
  - generate: {family: erdos-renyi, nodeCount: 1000, numEdges: 4000, seed: 1}
  - generate: {family: random-regular, nodeCount: 1000, degree: 8, seed: 1}
  - generate: {family: watts-strogatz, nodeCount: 1000, neighbors: 8, probability: 0.1, seed: 1}
  - generate: {family: random-geometric, nodeCount: 1000, radius: 0.052, seed: 1}
  - generate: {family: chung-lu, nodeCount: 1000, exponent: 2.5, averageDegree: 8, maximumDegree: 100, seed: 1}
  - generate: {family: hyperbolic, nodeCount: 1000, exponent: 2.5, averageDegree: 8, seed: 1}
  - generate: {family: stochastic-block, sizes: '500,500', probabilities: '0.015,0.001;0.001,0.015', seed: 1}
  - generate: {family: farz, nodeCount: 1000, m: 4, communityCount: 10, seed: 1}
algorithm: [betweenness_community_probabilities_complex_memory, overdue, overdue_reach, overdue_betweenness, timetable]
aggregate: mean
tolerance: 0.01
start: random
repetitions: 5
