# Does averaging get faster if nodes first choose a community, then a partner in it?
# README.md has the method and the answer.
graphs:
  generate:
    family: farz
    nodeCount: 1000
    m: 5..15?
    communityCount: 3..24?
    beta: 0.55..0.95?
    alpha: 0.1..0.9?
    gamma: 0.1..0.9?
    phi: 10
    count: 40
    seed: 1
algorithm: [default, community_based]
aggregate: mean
schedule: random
redraw: graph # each of the 40 graphs has its own start
repetitions: 20
