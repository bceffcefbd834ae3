graphs: data\friends.txt
algorithm: [default, default_memory]
repetitions: 2
seed: 7
