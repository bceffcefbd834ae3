"""python e2e/graph/families/reference.py FILE [SEED]: draws 200 graphs of each case with networkx, and writes some measures
of each graph as JSON, with our parameters for the same graphs. families.test.ts compares our graphs with them.
"""

import json
import random
import sys

import networkx as nx
import numpy as np
from networkx.generators import random_graphs
from scipy.optimize import brentq
from scipy.sparse.csgraph import shortest_path

GRAPHS = 200
N = 200


def main(path, seed=1):
    random_graphs._random_subset = draw_subset
    rng = random.Random(int(seed))
    cases = [
        {
            "family": family,
            "parameters": {"nodeCount": N, **parameters} if "degrees" not in parameters else parameters,
            "numbers": numbers_of([make(rng) for _ in range(GRAPHS)]),
        }
        for family, parameters, make in CASES
    ]
    with open(path, "w") as file:
        json.dump(cases, file)


def numbers_of(graphs):
    rows = [measure(graph) for graph in graphs]
    return {name: [row[name] for row in rows] for name in rows[0]}


def measure(graph):
    degrees = [degree for _, degree in graph.degree()]
    lengths = shortest_path(nx.to_scipy_sparse_array(graph), unweighted=True)
    return {
        "numEdges": graph.number_of_edges(),
        "largestDegree": max(degrees),
        "stdevNodeDegree": round(float(np.std(degrees, ddof=1)), 2),
        "transitivity": round(nx.transitivity(graph), 3),
        # Average over the pairs of connected nodes.
        "averagePathLength": round(float(lengths[np.isfinite(lengths) & (lengths > 0)].mean()), 2),
    }


def holme_kim(new_edges, probability, rng):
    """The construction of Holme and Kim's paper, with a random number of edges per node; networkx only supports integers."""

    def count():
        return int(new_edges) + (rng.random() < new_edges % 1)

    first = count()
    graph = nx.empty_graph(first)
    ends = list(graph)
    for node in range(first, N):
        chosen = []
        last = None
        for _ in range(min(count(), node)):
            near = [other for other in graph[last] if other not in chosen] if chosen else []
            if near and rng.random() < probability:
                chosen.append(rng.choice(near))
            else:
                last = rng.choice([end for end in ends if end not in chosen])
                chosen.append(last)
        graph.add_edges_from((node, other) for other in chosen)
        ends += chosen + [node] * len(chosen)
    return graph


def scale_free(multiplier, rng):
    """Merges several directed graphs of networkx. The last one only keeps a fraction of its edges."""
    merged = nx.empty_graph(N)
    while multiplier > 0:
        edges = nx.scale_free_graph(N, 0.41, 0.54, 0.05, seed=rng).edges()
        merged.add_edges_from((a, b) for a, b in edges if a != b and rng.random() < multiplier)
        multiplier -= 1
    return merged


def draw_subset(seq, m, rng):
    """Chooses different elements in reverse order, because networkx uses the last one first. Its own function returns a set,
    which is ordered by number, so the first nodes, which are the hubs, would get more edges than in Holme and Kim's model."""
    chosen = []
    while len(chosen) < m:
        element = rng.choice(seq)
        if element not in chosen:
            chosen.insert(0, element)
    return chosen


def power_law(exponent, average, maximum):
    """The expected degrees of Chung and Lu."""

    def degrees(first):
        return [maximum * (1 + node / first) ** (-1 / (exponent - 1)) for node in range(N)]

    return degrees(brentq(lambda first: np.mean(degrees(first)) - average, 1e-6, 1e6))


def given_degrees(degrees, rng):
    """Creates a graph with these degrees, and randomizes it with many edge swaps."""
    graph = nx.havel_hakimi_graph(degrees)
    return nx.double_edge_swap(graph, 10 * graph.number_of_edges(), 10**6, seed=rng)


DEGREES = [40, 30, 20, 15, 12] + [10] * 5 + [6] * 20 + [3] * 70 + [1] * 99
WEIGHTS = power_law(2.5, 5, 30)
CASES = [
    ("erdos-renyi", {"probability": 0.02}, lambda rng: nx.gnp_random_graph(N, 0.02, rng)),
    ("erdos-renyi", {"numEdges": 500}, lambda rng: nx.gnm_random_graph(N, 500, rng)),
    ("random-regular", {"degree": 4}, lambda rng: nx.random_regular_graph(4, N, rng)),
    ("barabasi-albert", {"newEdges": 3}, lambda rng: nx.barabasi_albert_graph(N, 3, rng)),
    ("barabasi-albert", {"newEdges": 1.4}, lambda rng: nx.dual_barabasi_albert_graph(N, 1, 2, 0.6, rng)),
    (
        "holme-kim",
        {"newEdges": 2, "triangleProbability": 0.6},
        lambda rng: nx.powerlaw_cluster_graph(N, 2, 0.6, rng),
    ),
    ("holme-kim", {"newEdges": 1.4, "triangleProbability": 0.6}, lambda rng: holme_kim(1.4, 0.6, rng)),
    ("holme-kim", {"newEdges": 3.5, "triangleProbability": 0.6}, lambda rng: holme_kim(3.5, 0.6, rng)),
    ("scale-free", {"alpha": 0.41, "beta": 0.54, "gamma": 0.05}, lambda rng: scale_free(1, rng)),
    (
        "scale-free",
        {"alpha": 0.41, "beta": 0.54, "gamma": 0.05, "edgeMultiplier": 1.5},
        lambda rng: scale_free(1.5, rng),
    ),
    (
        "watts-strogatz",
        {"neighbors": 6, "probability": 0.2},
        lambda rng: nx.watts_strogatz_graph(N, 6, 0.2, rng),
    ),
    (
        "newman-watts",
        {"neighbors": 4, "probability": 0.2},
        lambda rng: nx.newman_watts_strogatz_graph(N, 4, 0.2, rng),
    ),
    (
        "chung-lu",
        {"exponent": 2.5, "averageDegree": 5, "maximumDegree": 30},
        lambda rng: nx.expected_degree_graph(WEIGHTS, rng, selfloops=False),
    ),
    (
        "configuration",
        {"degrees": ",".join(map(str, DEGREES))},
        lambda rng: given_degrees(DEGREES, rng),
    ),
    ("random-geometric", {"radius": 0.1}, lambda rng: nx.random_geometric_graph(N, 0.1, seed=rng)),
]


if __name__ == "__main__":
    main(*sys.argv[1:])
