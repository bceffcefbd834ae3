"""python -B e2e/graph/graph-files.py COUNT FOLDER [SEED]: writes COUNT random graphs with difficult labels with networkx,
Python's csv and pandas. Writes the true nodes and edges of each file to FOLDER/expected.jsonl. graph-files.ts reads them.

A file that may mean several graphs (a blank in a label between blanks) has an `unclear`, which says why: it may be
refused. All else must be read where the format is `exact`.
"""

import csv
import json
import os
import random
import re
import sys

import networkx as nx
import pandas as pd
import scipy.io
from hard_labels import COLUMNS, KINDS, random_graph

# Ways to write labels that contain a separator or a quote.
PLAIN, QUOTED, ALL_QUOTED = range(3)


def unclear(graph, separator, quotes, named=False):
    """Returns why a text file of these edges is ambiguous, or None. `named`: a line names the columns."""
    edges = [[str(a), str(b)] for a, b in graph.edges]
    labels = [label for edge in edges for label in edge]

    def some(pattern):
        return any(re.search(pattern, label) for label in labels)

    if quotes == PLAIN and some(r"[ \t]" if separator == " " else re.escape(separator)):
        return "the separator stands in a label"
    if quotes == PLAIN and some(r"^'|\""):
        return "a label has quotes of its own"
    if quotes != ALL_QUOTED:
        if some(r"^[#%]| [#%]"):
            return "a label looks like a comment"
        if some(r"^\{.*\}$"):
            return "a label looks like networkx's data of an edge"
        if separator == " " and some(r"^[-<>|]+$"):
            return "a label looks like an arrow"
        if not named and some({" ": "[,;\t]", ",": "[;\t]", ";": "[,\t]", "\t": "$^"}[separator]):
            return "another separator stands in a label, and no line names the columns"
    numbers = [[re.fullmatch(r"\d+", label) is not None for label in edge] for edge in edges]
    if not named and (set(edges[0]) <= set(COLUMNS) or not any(numbers[0]) and all(map(all, numbers[1:]))):
        return "the first line looks like names of columns"
    if not named and not set(edges[0]) & set(labels[2:]):
        return "the first line has nodes that occur nowhere else"
    if named and {"source", "target"} <= set(labels):
        return "labels repeat the names of the columns"
    if not named and all(map(all, numbers)) and int(edges[0][1]) / max(len(edges) - 1, 1) in (0.5, 1, 2) and len(edges) > 3:
        return "the first line looks like the numbers of nodes and edges"
    if some(r"^(NA|NaN|nan|NULL|null|None|N/A|-|-1)$"):
        return "a label looks like a missing value"
    return None


def edge_list(separator, *endings):
    def write(graph, draw, stem):
        path = stem + draw.choice(endings)
        nx.write_edgelist(graph, path, delimiter=separator, data=draw.choice([True, False, ["weight"]]))
        return path, unclear(graph, separator, PLAIN)

    return write


def table(separator, *endings):
    def write(graph, draw, stem):
        path = stem + draw.choice(endings)
        named = draw.random() < 0.5
        quoting = draw.choice([csv.QUOTE_MINIMAL, csv.QUOTE_ALL])
        with open(path, "w", newline="", encoding=draw.choice(["utf-8", "utf-8-sig"])) as file:
            writer = csv.writer(file, delimiter=separator, quoting=quoting, lineterminator=draw.choice(["\n", "\r\n"]))
            if named:
                weight = ["weight"] * ("weight" in next(iter(graph.edges(data=True)))[2])
                writer.writerow([*draw.choice([["source", "target"], ["Source", "Target"], ["from", "to"]]), *weight])
            writer.writerows((a, b, *data.values()) for a, b, data in graph.edges(data=True))
        return path, unclear(graph, separator, QUOTED if quoting == csv.QUOTE_MINIMAL else ALL_QUOTED, named)

    return write


def frame(separator, index, header):
    def write(graph, draw, stem):
        path = stem + (".tsv" if separator == "\t" else draw.choice([".csv", ".txt"]))
        nx.to_pandas_edgelist(graph).to_csv(path, sep=separator, index=index, header=header)
        no_names = "a column of numbers stands before the labels, and no line names the columns"
        return path, no_names if index and not header else unclear(graph, separator, QUOTED, header)

    return write


def adjacency_list(separator):
    def write(graph, draw, stem):
        nx.write_adjlist(graph, stem + ".adjlist", delimiter=separator)
        everyone = nx.Graph([(node, node) for node in graph])
        return stem + ".adjlist", unclear(everyone, separator, PLAIN, named=True)

    return write


def multiline(graph, draw, stem):
    nx.write_multiline_adjlist(graph, stem + ".adjlist")
    return stem + ".adjlist", "multiline adjacency lists are not read"


def node_link(edges):
    def write(graph, draw, stem):
        with open(stem + ".json", "w") as file:
            json.dump(nx.node_link_data(graph, edges=edges), file, ensure_ascii=draw.random() < 0.5)
        return stem + ".json", None

    return write


def pajek(graph, draw, stem):
    nx.write_pajek(graph, stem + ".net")
    # networkx quotes labels with a blank, but does not escape quotes in them.
    open_ended = any('"' in str(node) or "\t" in str(node) for node in graph)
    return stem + ".net", "a label has a quote or a tab" if open_ended else None


def matrix_market(graph, draw, stem):
    scipy.io.mmwrite(stem + ".mtx", nx.to_scipy_sparse_array(graph, weight=None), symmetry=draw.choice(["general", None]))
    return stem + ".mtx", None


def whole(write, ending, **options):
    def write_whole(graph, draw, stem):
        write(graph, stem + ending, **options)
        return stem + ending, None

    return write_whole


# Edge lists do not contain nodes without edges.
EDGES = {
    "networkx edges": edge_list(" ", ".edgelist", ".txt", ".edges"),
    "networkx edges, comma": edge_list(",", ".csv", ".txt"),
    "networkx edges, semicolon": edge_list(";", ".csv", ".txt"),
    "networkx edges, tab": edge_list("\t", ".tsv", ".txt", ".edgelist"),
    "csv, comma": table(",", ".csv", ".txt"),
    "csv, semicolon": table(";", ".csv", ".txt"),
    "csv, tab": table("\t", ".tsv", ".txt"),
    **{
        f"pandas, {name}{', index' * index}{', header' * header}": frame(separator, index, header)
        for name, separator in {"comma": ",", "semicolon": ";", "tab": "\t"}.items()
        for index in [False, True]
        for header in [False, True]
    },
}
GRAPHS = {
    "networkx adjacency": adjacency_list(" "),
    "networkx adjacency, comma": adjacency_list(","),
    "networkx adjacency, tab": adjacency_list("\t"),
    "networkx multiline adjacency": multiline,
    "GEXF": whole(nx.write_gexf, ".gexf"),
    "GraphML": whole(nx.write_graphml_xml, ".graphml"),
    "node-link, links": node_link("links"),
    "node-link, edges": node_link("edges"),
    "Pajek": pajek,
    "MatrixMarket": matrix_market,
    "GML": whole(nx.write_gml, ".gml", stringizer=str),
}
EXACT = re.compile("csv|pandas|GEXF|GraphML|node-link|.*tab$")


def as_kept(graph, format):
    """Returns the graph with the labels that a format can store."""
    if format == "MatrixMarket":
        return nx.convert_node_labels_to_integers(graph, first_label=1)
    if re.match("networkx|Pajek|GML", format):
        # These write labels as text, and quotes around a whole label are lost.
        return nx.relabel_nodes(graph, lambda node: str(node).strip('"'))
    return graph


def main(count, folder, seed=1):
    os.makedirs(folder, exist_ok=True)
    writers = [*EDGES.items(), *GRAPHS.items()]
    with open(f"{folder}/expected.jsonl", "w") as expected:
        for number in range(int(count)):
            draw = random.Random(f"{seed}/{number}")
            format, write = writers[number % len(writers)]
            kind = list(KINDS)[number // len(writers) % len(KINDS)]
            graph = as_kept(random_graph(draw, kind), format)
            path, why = write(graph, draw, f"{folder}/{number}")
            nodes = graph if format in GRAPHS else {node for edge in graph.edges for node in edge}
            truth = {"nodes": [str(node) for node in nodes], "edges": [[str(a), str(b)] for a, b in graph.edges]}
            about = {"format": format, "kind": kind, "unclear": why, "exact": EXACT.match(format) is not None}
            print(json.dumps({"file": os.path.basename(path), **about, **truth}), file=expected)


main(*sys.argv[1:])
