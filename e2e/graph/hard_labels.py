"""Random graphs with labels that are difficult to write and to read, by kind of label. For graph-files.py."""

import networkx as nx

WORDS = "ann bob cid dora eve fay gus hal ida jon kim lea mia ned ola pia".split()
COLUMNS = ["source", "target", "from", "to", "id", "Id", "weight", "Source", "Target", "label", "node1", "u"]


def among(labels):
    return lambda draw: draw.choice(labels)


def filled(*patterns):
    """Returns labels of two words in one of the patterns."""
    return lambda draw: draw.choice(patterns).format(draw.choice(WORDS), draw.choice(WORDS))


KINDS = {
    "words": filled("{}{}"),
    "integers": lambda draw: draw.randrange(20),
    "large integers": lambda draw: 2**53 - 10 + draw.randrange(20),
    "leading zeros": lambda draw: str(draw.randrange(30)).zfill(draw.randint(1, 4)),
    "like numbers": among("1e3 1000 -1 +1 1 1.0 01 0x10 16 1_000 -0 0 .5 0.5 1E3".split()),
    "like nothing": among("null nan NaN None NULL true True NA N/A undefined inf ~ no".split()),
    "blanks": filled("New {} {}", "{} {}", "{}"),
    "commas": filled("{}, {}", "{},{}", "{}{}"),
    "semicolons": filled("{}; {}", "{};{}", "{}{}"),
    "quotes": filled('{} "{}"', '"{}" {}', '"{}{}"', "{}'{}", "'{}{}'", '{}"{}'),
    "tabs": filled("{}\t{}", "{}{}"),
    "unicode": among("Zürich Zu\u0308rich 東京 Ἀθῆναι 🙂 👩‍🔬 a\u00a0b a\u200bb ı ﬁ fi עברית ß a\u2028b".split(" ")),
    "hashes": filled("#{}{}", "{}#{}", "{} #{}", "%{}{}", "{}{}"),
    "arrows": among(["->", "--", "a->b", "a", "b", "a--b", "-", "<-", ">", "-->", "a -> b", "a|b", "|"]),
    "columns": among(COLUMNS),
    "markup": among("<b> &amp; & &#65; A ]]> {x} {} [1] \\n \\ a:b a=b *edges ] __proto__ constructor".split()),
    "tuples": lambda draw: (draw.randrange(4), draw.randrange(4)),
}
KINDS["mixed"] = lambda draw: draw.choice(list(KINDS.values())[:-1])(draw)


def random_graph(draw, kind):
    labels = {}
    for _ in range(40):
        label = KINDS[kind](draw)
        labels.setdefault(str(label), label)
    nodes = list(labels.values())[: draw.randint(3, 12)]
    graph = nx.Graph()
    graph.add_nodes_from(nodes)
    weighted = draw.random() < 0.5
    for number in range(draw.randint(2, 20)):
        a, b = draw.sample(nodes, 2) if number == 0 or draw.random() < 0.97 else [draw.choice(nodes)] * 2
        graph.add_edge(a, b, **({"weight": number / 2} if weighted else {}))
    return graph
