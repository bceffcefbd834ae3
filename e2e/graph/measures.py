"""python e2e/graph/measures.py OURS.json [--all]: checks what measures.ts wrote against networkx and numpy, and against the
published graphProperties. networkx takes seconds for every node of a large graph: it is asked for one of eight of these, or
for all. Prints a line for each graph; ends with 1 where anything differs.

Louvain's partition is random: its modularity may differ by 0.02 from the published one, the number of communities by a
third, the deviation of their sizes by half. Some published numbers are not what their names say, and not compared:
stdevNodeDegree is the deviation of the nodes' numbers, and in graphs of 20 nodes averageCommunitySize is their mean.

Published numbers of eigenvector centrality come from networkx's power iteration, which by default stops at a change of
1e-6 a node. Where the two largest eigenvalues nearly touch that is too early for the fourth decimal. Such a number is
named, not counted as a difference, if and only if stopping there gives the published number, and going on gives ours.
"""

import json
import sys

import networkx as nx
import numpy as np

# Published numbers are rounded to 4 decimals, so the tolerance is half of the last decimal, and a little more for ties.
PUBLISHED = 0.5e-4 * 1.001
# Tolerance between our numbers and those of networkx, which are not rounded. Most hub scores are below 0.001.
COMPUTED = 1e-6
# Up to this number of nodes, networkx computes every measure of a graph.
SMALL = 200


def main(path, *flags):
    graphs = json.load(open(path))
    failed = excepted = 0
    for number, (name, ours) in enumerate(graphs.items()):
        remarks = []
        asks = len(ours["nodes"]["degree"]) <= SMALL or number % 8 == 0 or "--all" in flags
        differences = check(ours, remarks, asks)
        failed += bool(differences)
        excepted += bool(remarks and not differences)
        print(f"{name}: {'; '.join(differences + remarks) or 'ok'}")
    print(f"{len(graphs) - failed - excepted} graphs agree, {excepted} but for a published number, {failed} differ")
    return 1 if failed or not graphs else 0


def check(ours, remarks, asks):
    graph = nx.Graph([tuple(edge) for edge in ours["edges"]])
    graph.add_nodes_from(int(node) for node in ours["nodes"]["degree"])
    theirs = whole_nodes(graph) if asks else {}
    return [
        difference
        for difference in [
            *(compare(name, ours["nodes"][name], scores) for name, scores in theirs.items()),
            *check_properties(ours, graph, theirs, remarks),
        ]
        if difference
    ]


def whole_nodes(graph):
    """Returns the measures of every node from networkx, by our names; None if the graph has no such scores."""
    connected = nx.is_connected(graph)
    return {
        "degree": dict(graph.degree),
        "betweenness": nx.betweenness_centrality(graph),
        "closeness": nx.closeness_centrality(graph),
        "eigenvector": eigenvector(graph),
        "page_rank": nx.pagerank(graph, tol=1e-13, max_iter=1000),
        "hub": hubs(graph),
        "authority": hubs(graph),
        "clustering": nx.clustering(graph),
        "core_number": nx.core_number(graph),
        "eccentricity": nx.eccentricity(graph) if connected else None,
    }


def eigenvector(graph):
    """Returns the scores from numpy, which is the most exact; None if the leading eigenvector is not unique."""
    return leading(graph, nx.to_numpy_array(graph, sorted(graph)))


def hubs(graph):
    """In undirected graphs, hub scores are the leading eigenvector of the squared matrix, with a sum of 1."""
    matrix = nx.to_numpy_array(graph, sorted(graph))
    scores = leading(graph, matrix @ matrix)
    return scores and {node: score / sum(scores.values()) for node, score in scores.items()}


def leading(graph, matrix):
    values, vectors = np.linalg.eigh(matrix)
    if len(values) < 2 or values[-1] - values[-2] <= 1e-8 * values[-1]:
        return None
    return dict(zip(sorted(graph), np.abs(vectors[:, -1]).tolist()))


def check_properties(ours, graph, nodes, remarks):
    properties, published = ours["properties"], ours["published"]
    if len(graph) <= SMALL:
        theirs = whole_graph(graph, nodes)
        for name in theirs.keys() | (properties.keys() - LOUVAIN - POWER_LAW):
            if not is_near(properties[name], theirs[name], COMPUTED):
                yield f"{name} {properties[name]}, networkx {theirs[name]}"
    for name, text in published.items():
        name = OLDER.get(name, name)
        if name in NOT_COMPARED or ("CommunitySize" in name and len(graph) == 20):
            continue
        value = properties[name]
        if value is None and ("HubScore" in name or "AuthorityScore" in name):
            continue
        if is_near(value, float(text), allowed(name, float(text))):
            continue
        difference = f"{name} {value}, published {text}"
        if "Eigenvector" in name and stopped_early(graph, name, value, text):
            remarks.append(f"ok but for {difference}, from an iteration that stopped too early")
        else:
            yield difference


# Parameters of the generators, and published properties that are wrong.
NOT_COMPARED = {"series", "newEdges", "triangleProbability", "stdevNodeDegree", "stdevnodeDegree"}
OLDER = {"clusterCoefficient": "overallAverageCommunityClustering"}
LOUVAIN = {"modularity", "numCommunities", "averageCommunitySize", "stdevCommunitySize"}
POWER_LAW = {"estimatedPowerLawExponent", "lowerBoundPowerLawRegion"}


def allowed(name, published):
    if name == "modularity":
        return 0.02
    if name == "stdevCommunitySize":
        return published / 2
    return published / 3 if name in LOUVAIN else PUBLISHED


def is_near(ours, theirs, tolerance):
    if ours is None or theirs is None:
        return ours is theirs
    return abs(ours - theirs) <= tolerance


def whole_graph(graph, nodes):
    """Returns the properties of a graph from networkx, by published names; None if the graph has no such number."""
    connected = nodes["eccentricity"] is not None
    regular = len(set(nodes["degree"].values())) == 1
    found = {
        "nodeCount": len(graph),
        "numEdges": graph.number_of_edges(),
        "density": nx.density(graph),
        "transitivity": nx.transitivity(graph),
        "assortativity": None if regular else nx.degree_assortativity_coefficient(graph),
        "diameter": nx.diameter(graph) if connected else None,
        "averagePathLength": nx.average_shortest_path_length(graph) if connected else None,
        "nodeConnectivity": nx.node_connectivity(graph),
        "edgeConnectivity": nx.edge_connectivity(graph),
    }
    scores = {
        "NodeDegree": nodes["degree"],
        "NeighborsDegree": nx.average_neighbor_degree(graph),
        "DegreeCentrality": nx.degree_centrality(graph),
        "BetweennessCentrality": nodes["betweenness"],
        "ClosenessCentrality": nodes["closeness"],
        "EigenvectorCentrality": nodes["eigenvector"],
        "PageRank": nodes["page_rank"],
        "HubScore": nodes["hub"],
        "AuthorityScore": nodes["authority"],
        "Eccentricity": nodes["eccentricity"],
        "RichClubCoefficient": nx.rich_club_coefficient(graph, normalized=False),
    }
    for name, of in scores.items():
        found[f"average{name}"], found[f"stdev{name}"] = mean_and_deviation(of)
    clustering = mean_and_deviation(nodes["clustering"])
    found["overallAverageCommunityClustering"], found["overallStdevCommunityClustering"] = clustering
    return found


def mean_and_deviation(scores):
    if scores is None:
        return None, None
    values = list(scores.values())
    return float(np.mean(values)), float(np.std(values, ddof=1)) if len(values) > 1 else None


def stopped_early(graph, name, ours, published):
    def found(tolerance):
        scores = nx.eigenvector_centrality(graph, max_iter=1_000_000, tol=tolerance)
        return mean_and_deviation(scores)[0 if name.startswith("average") else 1]

    return round(found(1e-6), 4) == float(published) and abs(found(1e-12) - ours) <= COMPUTED


def compare(what, ours, theirs):
    if ours is None or theirs is None:
        return "" if ours is theirs else f"{what}: {'not' if ours is None else 'but'} given"
    worst = max(theirs, key=lambda node: abs(ours[str(node)] - theirs[node]))
    distance = abs(ours[str(worst)] - theirs[worst])
    if distance <= COMPUTED:
        return ""
    return f"{what} of node {worst}: {ours[str(worst)]}, not {theirs[worst]}"


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
