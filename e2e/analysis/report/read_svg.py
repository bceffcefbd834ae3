"""Reads a figure as its readers do: from the positions of marks, the labels of ticks, and the legend."""

import math
import re
from dataclasses import dataclass, field
from xml.etree import ElementTree

import numpy as np

NUMBER = r"-?[\d.]+(?:e-?\d+)?"


class Wrong(Exception):
    """A figure says something untrue, or cannot be read."""


class Axis:
    """Converts values to pixels, by the ticks alone. `is_log` decides if two ticks fit both kinds of axes."""

    def __init__(self, ticks, is_log=False):
        ticks = {float(text.replace(",", "").replace("\u2212", "-")): at for text, at in ticks}
        if len(ticks) < 2:
            raise Wrong(f"an axis has only the ticks {ticks}")
        self.zero = ticks.get(0)
        for self.is_log in (is_log, not is_log):
            own = {value: at for value, at in ticks.items() if value > 0 or not self.is_log}
            if len(own) > 1:
                values = [math.log(value) if self.is_log else value for value in own]
                self.line = np.polyfit(values, list(own.values()), 1)
                if np.allclose(np.polyval(self.line, values), list(own.values()), atol=0.15, rtol=0):
                    return
        raise Wrong(f"the ticks {ticks} are on no scale")

    def __call__(self, value):
        if self.is_log and value <= 0:
            return self.zero if value == 0 and self.zero is not None else math.inf
        return np.polyval(self.line, math.log(value) if self.is_log else value)

    def value(self, pixel):
        value = (pixel - self.line[1]) / self.line[0]
        return math.exp(value) if self.is_log else value


def place(element):
    if element.get("cx"):
        return float(element.get("cx")), float(element.get("cy"))
    return tuple(map(float, re.findall(NUMBER, element.get("transform"))[:2]))


def texts(group):
    """Returns (lines, x, y) for each text of a group."""
    return [(list(text.itertext()), *place(text)) for text in group]


def joined(lines):
    """Lines break after a blank, which is dropped, or after an underscore or a hyphen."""
    return re.sub(r"(?<=[_-]) ", "", " ".join(lines))


def pieces(path):
    """Returns the corners of each unbroken piece of a path."""
    return [
        [tuple(map(float, corner)) for corner in re.findall(f"({NUMBER}),({NUMBER})", piece)]
        for piece in path.get("d", "").split("M")[1:]
    ]


def groups_of(file):
    return [group for group in ElementTree.parse(file).getroot() if group.tag.endswith("}g")]


@dataclass
class Panel:
    box: tuple
    title: list = field(default_factory=list)
    x_label: str = ""
    x_ticks: list = field(default_factory=list)
    y_ticks: list = field(default_factory=list)
    rows: list = field(default_factory=list)
    # Marks are (style, x, y). Those of intervals have only a color, and segments of lines have two ends.
    dots: list = field(default_factory=list)
    ends: list = field(default_factory=list)
    segments: list = field(default_factory=list)

    def has(self, x, y, left=0, right=0, above=0, below=0):
        x1, y1, x2, y2 = self.box
        return x1 - left - 0.2 <= x <= x2 + right + 0.2 and y1 - above - 0.2 <= y <= y2 + below + 0.2


def read_grid(file):
    """Returns the panels of a figure, its legend as {name: (style of dots, style of lines)}, and its vertical label."""
    groups = groups_of(file)
    of = lambda name: [group for group in groups if group.get("class") == name]
    labels = lambda name: [text for group in of(name) for text in texts(group)]
    boxes = [[float(rect.get(key)) for key in ("x", "y", "width", "height")] for rect in of("frames")[0]]
    panels = [Panel((x, y, x + width, y + height)) for x, y, width, height in boxes]
    sample = Panel((0, 0, math.inf, panels[0].box[1] - 8))

    def panel_at(x, y):
        for panel in [*panels, sample]:
            if panel.has(x, y):
                return panel
        raise Wrong(f"a mark at {x}, {y} is outside of the axes")

    for group in of("dots"):
        for dot in group:
            shape = re.sub(NUMBER, "", dot.get("d", "circle"))
            panel_at(*place(dot)).dots.append(((group.get("stroke"), group.get("fill"), shape), *place(dot)))
    for group in of("band") + of("bars"):
        for corner in (corner for path in group for piece in pieces(path) for corner in piece):
            panel_at(*corner).ends.append((group.get("stroke") or group.get("fill"), *corner))
    for group in of("line"):
        for piece in (piece for path in group for piece in pieces(path)):
            for one, other in zip(piece, piece[1:]):
                panel_at(*other)
                panel_at(*one).segments.append(((group.get("stroke"), group.get("stroke-dasharray")), *one, *other))
    for panel in panels:
        x1, y1, _, y2 = panel.box
        before = max([other.box[2] for other in panels if other.box[1] == y1 and other.box[0] < x1], default=-1)
        panel.title = next((lines for lines, x, y in labels("titles") if before < x <= x1 and y1 - 6 < y < y1), [])
        panel.rows = [(joined(lines), y) for lines, x, y in labels("rows") if before < x < x1 and y1 < y < y2]
        panel.x_ticks = [(text, x) for [text], x, y in labels("x-ticks") if y > y2 and panel.has(x, y, below=12)]
        panel.y_ticks = [(text, y) for [text], x, y in labels("y-ticks") if panel.has(x1, y)]
        near = [joined(lines) for lines, x, y in labels("x-labels") if y > y2 and panel.has(x, y, below=22)]
        panel.x_label = near[0] if near else joined(labels("x-labels")[0][0])
    legend = {}
    for lines, x, y in labels("key"):
        beside = lambda marks: next((mark[0] for mark in marks if abs(mark[2] - y) < 1 and x - 33 < mark[1] < x), None)
        legend[joined(lines)] = (beside(sample.dots), beside(sample.segments))
    if len(set(legend.values())) < len(labels("key")):
        raise Wrong(f"two entries of the legend have the same name or style: {legend}")
    return panels, legend, "".join(joined(lines) for lines, _, _ in labels("y-label"))


def read_rows(file, is_log):
    """Returns the axis of a chart of rows, its label, and for each name its marks as (kind, x, radius)."""
    groups = groups_of(file)
    at = next(index for index, group in enumerate(groups) if group.get("font-variant"))
    [(label, middle, bottom)] = texts(groups[at + 1])
    axis = Axis([(lines[0], x) for lines, x, _ in texts(groups[at]) if lines], is_log or "logarithmic" in label[0])
    top = float(groups[0][0].get("y1"))
    first = next(index for index, group in enumerate(groups) if group.get("text-anchor") == "start")
    names = texts(groups[first])
    left = names[0][1]
    rows = [(joined(lines), []) for lines, _, _ in names]
    for group in groups[first + 1 :]:
        for mark in group:
            kind, number = mark.tag.split("}")[1], lambda name: float(mark.get(name))
            if kind == "circle":
                kind, xs, y = "disc" if group.get("fill-opacity") else "dot", [number("cx")], number("cy")
            elif kind == "rect":
                kind, xs, y = "box", [number("x"), number("x") + number("width")], number("y")
            elif kind == "line":
                kind = "median" if mark.get("y1") != mark.get("y2") else "ink" if group.get("stroke") else "line"
                xs, y = [number("x1"), number("x2")], number("y1")
            else:
                continue
            if not all(left - 0.2 <= x <= 2 * middle - left + 0.3 for x in xs):
                raise Wrong(f"a {kind} at {[axis.value(x) for x in xs]} is outside of the axis")
            rows[int((y - top) / (bottom - top) * len(rows))][1].extend((kind, x, float(mark.get("r", 0))) for x in xs)
    return axis, joined(label), rows
