# Which strategy spreads a value fastest in the karate club, and does the order of turns matter?
graphs: ../karate.yaml
algorithm: [default, default_complex_memory, betweenness_weighted]
weightingParamA: 0
schedule: [ascending, shuffled]
repetitions: 100
