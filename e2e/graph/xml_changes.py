"""Random changes of an XML document, like those of users, scripts and other programs."""

from xml.dom import minidom

ATTRIBUTES = {
    "graph": ["edgedefault", "defaultedgetype", "mode", "directed"],
    "node": ["id", "label", "start", "pid"],
    "edge": ["directed", "type", "source", "target", "start", "weight", "Directed"],
}
GRAPH = {"graph", "nodes", "node", "edges", "edge"}
VALUES = "directed undirected mutual Directed UNDIRECTED true True 1 0 false dynamic a b".split() + [""]
NAMES = ["node", "edge", "nodes", "edges", "graph", "data", "Node", "vertex", "hyperedge", "port", "spells"]
NAMESPACES = ["", "http://example.org", "http://www.gexf.net/1.2draft", "http://graphml.graphdrawing.org/xmlns"]


def move(draw, element, others):
    place(draw, element, others)


def copy(draw, element, others):
    place(draw, element.cloneNode(True), others)


def remove(draw, element, others):
    element.parentNode.removeChild(element)


def wrap(draw, element, others):
    around = element.ownerDocument.createElement(draw.choice(NAMES))
    element.parentNode.replaceChild(around, element)
    around.appendChild(element)


def rename(draw, element, others):
    element.tagName = element.nodeName = draw.choice(NAMES)


def set_attribute(draw, element, others):
    known = ATTRIBUTES.get(element.tagName, ["id"])
    element.setAttribute(draw.choice(known), draw.choice(VALUES))


def remove_attribute(draw, element, others):
    names = list(element.attributes.keys())
    if names:
        element.removeAttribute(draw.choice(names))


def set_namespace(draw, element, others):
    """Of it alone, by a prefix, or of all that it holds."""
    uri = draw.choice(NAMESPACES)
    if uri == "" or draw.random() < 0.5:
        element.setAttribute("xmlns", uri)
    else:
        element.setAttribute("xmlns:p", uri)
        element.tagName = element.nodeName = "p:" + element.tagName.split(":")[-1]


def hide(draw, element, others):
    """As a text."""
    document = element.ownerDocument
    text = element.toxml()
    if draw.random() < 0.5:
        hidden = document.createComment(text.replace("-", ""))
    else:
        hidden = document.createCDATASection(text.replace("]]>", ""))
    element.parentNode.replaceChild(hidden, element)


CHANGES = [move, copy, remove, wrap, rename, set_attribute, set_attribute, remove_attribute, set_namespace, hide]


def place(draw, element, others):
    inside = {id(element), *map(id, element.getElementsByTagName("*"))}
    around = draw.choice([other for other in others if id(other) not in inside])
    around.insertBefore(element, draw.choice([None, *(child for child in around.childNodes if child is not element)]))


def change(draw, text, times):
    """Returns the changed text and the names of its changes."""
    document = minidom.parseString(text.encode())
    done = []
    for _ in range(times):
        root, *others = document.getElementsByTagName("*")
        # Prefers elements of the graph to its data, and chooses each name with the same probability.
        names = {element.tagName for element in others}
        names = sorted(names & GRAPH if draw.random() < 0.8 else names)
        if names:
            name = draw.choice(names)
            element = draw.choice([element for element in others if element.tagName == name])
            kind = draw.choice(CHANGES)
            kind(draw, element, [root, *others])
            done.append(f"{kind.__name__} <{name}>")
    if draw.random() < 0.05:
        document.documentElement.setAttribute("xmlns", draw.choice(NAMESPACES))
        done.append("set_namespace of all")
    if draw.random() < 0.1:
        prefix_all(document)
        done.append("prefix_all")
    return document.documentElement.toxml(), done


def prefix_all(document):
    root = document.documentElement
    if not root.getAttribute("xmlns"):
        return
    root.setAttribute("xmlns:q", root.getAttribute("xmlns"))
    for element in document.getElementsByTagName("*"):
        if ":" not in element.tagName:
            element.tagName = element.nodeName = "q:" + element.tagName
