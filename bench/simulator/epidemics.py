"""python bench/simulator/epidemics.py LIBRARY EDGES SOURCES BETA GAMMA: simulates SIR in graph_tool, or the cascade in cynetdiff.

It answers each number of runs on standard input with a line of JSON: their processor time, and their final sizes.
"""

import array
import json
import sys
import time

import numpy as np

library, file, source_list, beta, gamma = sys.argv[1:]
edges = np.loadtxt(file, dtype=np.int64)
sources = [int(node) for node in source_list.split(",")]
ACTIVE = 1


def prepare_graph_tool():
    import graph_tool
    from graph_tool.dynamics import SIRState

    graph_tool.openmp_set_num_threads(1)
    graph_tool.seed_rng(1)
    graph = graph_tool.Graph(directed=False)
    graph.add_edge_list(edges)

    def run() -> int:
        start = graph.new_vertex_property("int32_t")
        start.a[sources] = ACTIVE
        state = SIRState(graph, beta=float(beta), gamma=float(gamma), s=start)
        while (state.get_state().a == ACTIVE).any():
            state.iterate_sync()
        return int(np.count_nonzero(state.get_state().a))

    return run


def prepare_cynetdiff():
    from cynetdiff.models import IndependentCascadeModel

    arcs = np.concatenate([edges, edges[:, ::-1]])
    arcs = arcs[np.argsort(arcs[:, 0])]
    starts = np.searchsorted(arcs[:, 0], np.arange(edges.max() + 1))
    model = IndependentCascadeModel(
        array.array("I", starts), array.array("I", arcs[:, 1]), activation_prob=float(beta), rng=1
    )
    model.set_seeds(sources)

    def run() -> int:
        model.reset_model()
        model.advance_until_completion()
        return model.get_num_activated_nodes()

    return run


simulate = {"graph_tool": prepare_graph_tool, "cynetdiff": prepare_cynetdiff}[library]()
for line in sys.stdin:
    begin = time.thread_time()
    sizes = [simulate() for _ in range(int(line))]
    print(json.dumps({"seconds": time.thread_time() - begin, "sizes": sizes}), flush=True)
