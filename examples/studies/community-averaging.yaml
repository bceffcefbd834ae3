# Does averaging get faster if nodes first choose a community, then a partner in it? Sirocchi and Bogliolo (DAIS 2023) found this
# on 1,000 FARZ networks, whose nodes learn the communities while they gossip. The original Python implementation uses the same
# rule, but with communities that are known from the start (`community_based`). This study tests that version on 40 similar
# networks. The paper's own version is `community_label_propagation`. `e2e/published/averaging.ts` runs it on 100 networks with
# the paper's parameters: its rates agree with the published ones, and it is faster than random choice on 71 of them.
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
repetitions: 20
