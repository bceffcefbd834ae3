"""Small random graphs in the XML of networkx, Gephi, igraph and yEd."""

import io
from xml.sax.saxutils import quoteattr

import networkx as nx

GEXF = "http://www.gexf.net/1.2draft"
GRAPHML = "http://graphml.graphdrawing.org/xmlns"
LABELS = ["a", "b", "José", "x y", "7", "007", "<&>", "Zoë", "n1", "-"]


def random_graph(draw):
    graph = nx.Graph()
    graph.add_nodes_from(draw.sample(LABELS, draw.randint(3, 6)), side="north")
    for _ in range(draw.randint(2, 8)):
        graph.add_edge(*draw.choices(list(graph), k=2), weight=1.5)
    return graph


def networkx(graph, draw):
    file = io.BytesIO()
    draw.choice([nx.write_gexf, nx.write_graphml_xml])(graph, file)
    return file.getvalue().decode()


def gephi(graph, draw):
    default, own = draw.choice(
        [("undirected", ""), ("mutual", ""), ("directed", 'type="undirected"'), ("directed", 'type="mutual"')]
    )
    values = '<attvalues><attvalue for="0" value="1"/></attvalues><viz:size value="2.0"/>'
    return f"""<gexf xmlns="{GEXF}" xmlns:viz="{GEXF}/viz" version="1.2"><meta><creator>Gephi</creator></meta>
<graph defaultedgetype="{default}" mode="static">
<attributes class="node" mode="static"><attribute id="0" title="size" type="integer"/></attributes>
<nodes>{nodes(graph, values)}</nodes><edges>{edges(graph, own)}</edges></graph></gexf>"""


def igraph(graph, draw):
    graph = nx.convert_node_labels_to_integers(graph, label_attribute="name")
    return f"""<graphml xmlns="{GRAPHML}"><key id="w" for="edge" attr.name="weight" attr.type="double"/>
<graph id="G" edgedefault="undirected">{nodes(graph)}{edges(graph, "", '<data key="w">1</data>')}</graph></graphml>"""


def yed(graph, draw):
    default, own = draw.choice([("undirected", ""), ("directed", 'directed="false"'), ("directed", 'directed="0"')])
    shape = '<data key="d6"><y:ShapeNode><y:NodeLabel>x</y:NodeLabel></y:ShapeNode></data>'
    return f"""<graphml xmlns="{GRAPHML}" xmlns:y="http://www.yworks.com/xml/graphml">
<key for="node" id="d6" yfiles.type="nodegraphics"/><key for="graphml" id="d7" yfiles.type="resources"/>
<graph edgedefault="{default}">{nodes(graph, shape)}{edges(graph, own)}</graph>
<data key="d7"><y:Resources/></data></graphml>"""


PROGRAMS = [networkx, gephi, igraph, yed]


def nodes(graph, content=""):
    return "\n".join(f"<node id={quoteattr(str(node))}>{content}</node>" for node in graph)


def edges(graph, attributes="", content=""):
    return "\n".join(
        f"<edge id=\"{number}\" source={quoteattr(str(a))} target={quoteattr(str(b))} {attributes}>{content}</edge>"
        for number, (a, b) in enumerate(graph.edges)
    )
