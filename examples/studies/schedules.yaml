# Does the order of turns change which strategy is fastest? In the original Python implementation, nodes take their turns in ascending order, and
# on this graph the hubs have the lowest numbers.
graphs: ../holme-kim.yaml
algorithm: [default, default_complex_memory, betweenness_weighted]
weightingParamA: 0
schedule: [ascending, shuffled, random, synchronous]
until: {ratioCI: 5 %, atMost: 500}
