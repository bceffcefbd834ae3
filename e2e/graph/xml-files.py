"""python -B e2e/graph/xml-files.py COUNT FILES.jsonl [SEED]: writes graphs in the XML of four programs, most of them
randomly changed, with the graph that networkx reads from each, or the reason why it rejects it. xml-files.ts compares our
reader.

networkx does not support everything that the schemas of the formats allow. RULES converts such files to equivalent ones.
"""

import base64
import io
import json
import random
import re
import sys
import warnings
import xml.etree.ElementTree as ET

import networkx as nx
from xml_changes import change
from xml_programs import GEXF, GRAPHML, PROGRAMS, random_graph

ENCODINGS = ["utf-8", "us-ascii"]


def no_namespace(root, graph, space):
    """Adds the namespace, because files without it are common."""
    if root.tag[0] != "{":
        for element in root.iter():
            element.tag = element.tag if element.tag[0] == "{" else space + element.tag


def values(root, graph, space):
    """Removes attributes that networkx may fail to convert, since they do not affect nodes and edges."""
    for element in list(root.iter()):
        for name in {"start", "end", "weight"} & set(element.keys()):
            del element.attrib[name]
        for child in list(element):
            if child.tag.split("}")[-1] in ["key", "data", "attributes", "attvalues", "spells", "size"]:
                element.remove(child)


def parts(root, graph, space):
    """Merges several <nodes> and <edges>, which GEXF allows."""
    for name in ["nodes", "edges"] if space == f"{{{GEXF}}}" else []:
        first, *others = graph.findall(space + name) or [None]
        for other in others:
            first.extend(other)
            graph.remove(other)


def types(root, graph, space):
    """Makes all edges undirected, because arcs are read as edges and networkx refuses a mix of both."""
    attribute, default = ("directed", "edgedefault") if space == f"{{{GRAPHML}}}" else ("type", "defaultedgetype")
    edges = graph.findall(f"{space}edge") + graph.findall(f"{space}edges/{space}edge")
    graph.set(default, "undirected")
    for edge in edges:
        edge.attrib.pop(attribute, None)


RULES = [no_namespace, values, parts, types]


def read(data, format):
    """Returns nodes and edges, or the reason why they cannot be read."""
    try:
        graph = {"gexf": nx.read_gexf, "graphml": nx.read_graphml}[format](io.BytesIO(data))
        return {"nodes": list(graph), "edges": list(graph.edges())}
    except Exception as error:
        return {"refused": f"{type(error).__name__}: {error}"[:200]}


def read_by_rules(data, format):
    """Reads the file after the rules have converted it."""
    try:
        root = ET.fromstring(data)
    except (ET.ParseError, LookupError, ValueError):
        return read(data, format)
    space = f"{{{GEXF if format == 'gexf' else GRAPHML}}}"
    for rule in RULES:
        graph = root.find("graph") if rule is no_namespace else root.find(space + "graph")
        if graph is not None:
            rule(root, graph, space)
    return read(ET.tostring(root), format)


def main(count, path, seed=1):
    warnings.simplefilter("ignore")
    with open(path, "w") as file:
        for number in range(int(count)):
            draw = random.Random(f"{seed}/{number}")
            program = PROGRAMS[number % len(PROGRAMS)]
            text, changes = change(draw, program(random_graph(draw), draw), draw.choice([0, 1, 1, 1, 2, 2, 3]))
            encoding = draw.choice(ENCODINGS)
            data = f'<?xml version="1.0" encoding="{encoding}"?>\n{text}'.encode(encoding, "xmlcharrefreplace")
            format = re.match(r"<(?:\w+:)?(\w+)", text)[1]
            about = {"file": f"{number}.{format}", "program": program.__name__, "changes": changes}
            content = {"data": base64.b64encode(data).decode()}
            print(json.dumps({**about, **read_by_rules(data, format), **content}), file=file)


main(*sys.argv[1:])
