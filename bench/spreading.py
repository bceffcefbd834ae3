"""python bench/spreading.py LIBRARY RATE RUNS: plays the SI process on the graph of standard input (an edge list).

Each infected node infects each neighbor at RATE. Prints, as JSON, when all nodes were infected in each run, and the
seconds of all runs.
"""

import json
import math
import random
import sys
import time

import networkx as nx
import numpy as np

library, rate, runs = sys.argv[1], float(sys.argv[2]), int(sys.argv[3])
graph = nx.parse_edgelist(sys.stdin.read().splitlines(), nodetype=int)
nodes = list(graph)
random.seed(1)
np.random.seed(1)


def eon():
    import EoN

    # The recovery rate must be positive; at this one, nobody recovers in time.
    times, _, infected, _ = EoN.fast_SIR(graph, rate, 1e-12, initial_infecteds=[random.choice(nodes)], tmax=1e4)
    return float(times[np.argmax(infected == len(nodes))])


def ndlib():
    import ndlib.models.epidemics as epidemics
    import ndlib.models.ModelConfig as config

    # NDlib has steps. In a short one, the process is almost that of continuous time.
    step = 0.05
    model = epidemics.SIModel(graph, seed=random.randrange(2**31))
    settings = config.Configuration()
    settings.add_model_parameter("beta", 1 - math.exp(-rate * step))
    settings.add_model_initial_configuration("Infected", [random.choice(nodes)])
    model.set_initial_status(settings)
    steps = 0
    while model.iteration(node_status=False)["node_count"][1] < len(nodes):
        steps += 1
    return steps * step


play = {"EoN": eon, "NDlib": ndlib}[library]
play()
start = time.perf_counter()
times = [play() for _ in range(runs)]
print(json.dumps({"times": times, "seconds": time.perf_counter() - start}))
