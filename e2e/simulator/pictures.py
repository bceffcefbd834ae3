"""Opens the pictures below a results folder with independent programs: networkx and Pillow.

Each GEXF file must have the graph and the values of the history. Each GIF must have the documented number of frames, a
different picture whenever a value changed, and amber nodes in exactly the rounds in which a node got the minimum.
"""

import json
import pathlib
import sys

import networkx
from PIL import Image

AMBER = (0xD9, 0x74, 0x00)


def adjacency(summary):
    return networkx.parse_adjlist(summary["adj_list"].split(","))


def check_gexf(run, history, summary):
    files = list((run / "rounds").glob("*.gexf"))
    assert len(files) == len(history) == summary["num_rounds"] + 1, run
    communities = summary["graph_metadata"].get("nodeCommunities")
    for file in files:
        graph = networkx.read_gexf(file)
        number = int(file.stem.rsplit("-", 1)[1])
        values = {node: data["value"] for node, data in graph.nodes(data=True)}
        assert values == history[number]["nodes"], file
        assert networkx.utils.graphs_equal(
            networkx.Graph(graph.edges), networkx.Graph(adjacency(summary).edges)
        ), file
        if communities is not None:
            assert networkx.get_node_attributes(graph, "community") == communities, file
    return len(files)


def check_gif(file, history):
    rounds = len(history) - 1
    frames = []
    with Image.open(file) as gif:
        assert gif.size == (800, 600), file
        assert gif.n_frames == min(rounds + 1, 100), (file, gif.n_frames, rounds)
        for frame in range(gif.n_frames):
            gif.seek(frame)
            frames.append(gif.convert("RGB").crop((0, 72, 800, 546)))
    if rounds < 100:
        minimum = min(history[0]["nodes"].values())
        for number in range(rounds):
            before, after = (history[at]["nodes"] for at in (number, number + 1))
            earlier, graph = frames[number], frames[number + 1]
            assert before == after or earlier.tobytes() != graph.tobytes(), (file, number)
            got_minimum = any(before[node] != after[node] == minimum for node in after)
            has_amber = any(color == AMBER for _, color in graph.getcolors())
            assert has_amber == got_minimum, (file, number)
    return len(frames)


def main(results):
    runs = gexf = frames = 0
    for path in pathlib.Path(results).glob("*/*/**/*_node_value_history.json"):
        run = path.parent
        simulation = path.name.removesuffix("_node_value_history.json")
        history = json.loads(path.read_text())
        summary = json.loads((run / f"{simulation}_summary.json").read_text())
        folder, *place = run.relative_to(results).parts
        own = pathlib.Path(results, folder, "_gossip", *place)
        gexf += check_gexf(run, history, summary)
        frames += check_gif(own / f"{simulation}_rounds.gif", history)
        with Image.open(own / f"{simulation}_rounds.png") as png:
            png.load()
            assert png.width > 2000, own
        runs += 1
    print(f"{runs} runs: {gexf} GEXF files read by networkx, {frames} frames of GIFs by Pillow")
    assert runs > 0


main(sys.argv[1])
