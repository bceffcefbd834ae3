# The complete graph of ../running-clusters.yaml with a tenth of its nodes dead, also after ten times as many rounds.
# ../README.md has the method and the answer.
graphs:
  - generate: {family: complete, nodeCount: 100, seed: 1}
algorithm: [default, untold, untold_betweenness, overdue, overdue_reach, overdue_betweenness]
runningFor: [40, 400]
faults:
  crash: {share: 0.1, at: 1}
start: source
repetitions: 100
