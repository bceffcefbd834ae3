# Does the order of turns change which strategy is fastest?
# README.md has the method and the answer.
graphs: ../holme-kim.yaml
algorithm: [default, default_complex_memory, betweenness_weighted]
weightingParamA: 0
schedule: [ascending, shuffled, random, synchronous]
until: {ratioCI: 5 %, atMost: 500}
