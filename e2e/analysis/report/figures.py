"""python e2e/analysis/report/figures.py [STUDY…]: runs 30 random and 4 fixed studies, or those with these numbers, and reads each figure back.

Every mark must be where pandas puts it, from `gossip results --format csv`, and inside the axes. Nothing else may be
drawn, and nothing may be missing. Which runs a mark stands for follows only from what a reader sees: the caption, the
title of the panel, and the legend. Curves are not in the CSV, so they come from the stored runs. The intervals of
speed-ups and the fitted lines are only checked for being inside the axes.
"""

import io
import json
import math
import random
import re
import subprocess
import sys
import tempfile
from collections import Counter
from concurrent.futures import ProcessPoolExecutor
from pathlib import Path

import numpy as np
import pandas as pd
from read_svg import Axis, Wrong, joined, read_grid, read_rows
from scipy import stats

STUDIES = 30
# Positions are rounded to a tenth of a pixel, also those of the ticks.
PIXELS = 0.5
MEASURES = "nodeCount,averageNodeDegree,averagePathLength,transitivity,assortativity,modularity"
COMPARED = ["algorithm", "factor", "protocol", "fan_out", "interest_after", "interest_k", "beta", "gamma"]
OUTAGES = {
    "crash": {"at": [1, 3]},
    "pause": {"from": 1, "until": [3, 6]},
    "partition": {"from": 1, "until": [3, 6]},
    "churn": {"session": {"mean": [2, 5]}, "pause": {"mean": 2}},
}
# Captions do not mention these values.
UNSAID = {"loss": 0, "sources": 1, "max_rounds": 10000} | {f"{outage}_share": 0 for outage in OUTAGES}
GIVEN = [*UNSAID, "crash_at", "pause_until", "partition_until", "churn_session_mean", "schedule", "aggregate", "start", "source", "until_fixed"]
SETTINGS = COMPARED + GIVEN
# A study cannot vary both.
CLASHES = [{"rumor", "start"}, {"interest", "until"}, *({"aggregate", other} for other in ("interest", "protocol", "until"))]
# Epidemics, and means that drift. Their numbers follow those of the random studies.
FIXED = [
    {"protocol": "sir", "beta": [0.05, 0.3, 0.6], "gamma": 0.5, "repetitions": 60},
    {"protocol": ["si", "cascade"], "beta": 0.5, "faults": {"loss": 0.2}},
    {"protocol": "sir", "beta": [0.1, 0.3, 0.6], "gamma": [0.3, 0.8], "by": "beta", "outcome": "peak"},
    {"protocol": ["push-pull", "push-sum"], "aggregate": "mean", "faults": {"loss": 0.2}},
]


def fixed_study(number):
    graph = {"family": "barabasi-albert", "nodeCount": 60, "newEdges": 2, "seed": 1}
    return {"graphs": [{"generate": graph}], "repetitions": 12, "redraw": "run", "seed": number} | FIXED[number - STUDIES]


def random_study(number):
    """Returns the fields of a study that varies two or three things, and asks a random question or none."""
    draw = random.Random(number)
    some = lambda *values: sorted(draw.sample(values, draw.randint(2, min(3, len(values)))))
    ba = {"family": "barabasi-albert", "nodeCount": 30, "newEdges": 2, "seed": 1}
    ws = {"family": "watts-strogatz", "nodeCount": 30, "neighbors": 4, "probability": 0.1, "seed": 1}
    graphs = lambda *all: {"graphs": [{"generate": one} for one in all]}
    outage = list(OUTAGES)[number // 4 % 4]
    # By the name that --by takes. The first six make the rows of a table; the others make tables.
    ways = {
        "protocol": {"protocol": some("push", "pull", "push-pull")},
        "fan_out": {"fanOut": some(1, 2, 3, 5)},
        "algorithm": {"algorithm": some("default", "default_memory", "betweenness_weighted")},
        "factor": {"algorithm": draw.choice([["default"], []]) + ["weighted_factor"], "factor": some(1.5, 3, 100)},
        "interest_k": {"interest": {"k": some(1, 2, 4)}, "start": "source"},
        "interest_after": {"interest": {"after": ["blind", "feedback"], "k": 2}, "start": "source"},
        "loss": {"faults": {"loss": draw.choice([some(0, 0.1, 0.3, 0.8), [0, 0.001, 0.3]])}},
        f"{outage}_share": {"faults": {outage: {"share": [0, 0.3], **OUTAGES[outage]}}},
        "schedule": {"schedule": some("ascending", "synchronous", "asynchronous")},
        "sources": {"sources": some(1, 2, 5), "start": "source"},
        "start": {"start": ["numbers", "random"]},
        "aggregate": {"aggregate": ["minimum", "mean"]},
        "max_rounds": {"maxRounds": [draw.choice([4, 7]), 200]},
        "until_fixed": {"until": {"fixed": some(1, 2, 6)}},
        "family": graphs(ba, ws),
        "node_count": graphs({**ba, "nodeCount": some(10, 40, 400)}),
        draw.choice(["transitivity", "graph"]): graphs({**ws, "count": draw.choice([2, 5])}),
    }
    names = list(ways)
    while True:
        # The remainders make sure that each way occurs.
        varied = {names[number % 6], names[6 + number % 11], *draw.sample(names, draw.randint(0, 1))}
        varied |= {draw.choice(names[-3:])} if number % 3 == 0 and number % 11 < 8 else set()
        varied |= {names[7]} if number % 4 == 1 else set()
        fields = [name for way in varied for name in ways[way] if ways[way][name] != "source"]
        study = {**graphs(ba), "repetitions": draw.choice([3, 6, 12, 12]), "redraw": "run", "seed": number}
        for way in sorted(varied):
            study |= ways[way]
        is_rumor = any(ways[way].get("start") == "source" for way in varied)
        has = {*fields, *(["rumor"] if is_rumor else [])}
        if any(pair <= has for pair in CLASHES):
            number += 6
        elif len(set(fields)) == len(fields):
            break
    outcomes = ["rounds", "rounds:p90", "messages", "messages:median", "max_load", "exchanges", "converged"]
    outcomes += [] if "aggregate" in varied else ["reached", "reached_all", "t90"]
    by, panel = draw.sample(sorted(varied), 2)
    question = {"outcome": draw.choice(outcomes), "by": by, "panels": draw.choice([panel, "none"])}
    if question["panels"] == "transitivity":
        question["panels"] = "graph"
    question = {name: value for name, value in question.items() if draw.random() < 0.6}
    if draw.random() < 0.25:
        question["require"] = [draw.choice(["rounds<=12", "rounds:median<=8"])]
    return study | question


def gossip(*arguments):
    done = subprocess.run(["node", "bin/gossip.js", *map(str, arguments)], capture_output=True, text=True)
    if done.returncode != 0:
        raise Wrong(done.stderr)
    return done.stdout


def column_of(words):
    return re.sub(r"(?<=[a-z])(?=[A-Z])|[ -]", "_", words).lower()


def read_runs(results):
    runs = pd.read_csv(io.StringIO(gossip("results", results, "--format", "csv", "--with-measures", MEASURES)))
    runs = runs.drop(columns="node_count").rename(columns=column_of)
    for name in SETTINGS:
        runs[name] = runs[name].mask(runs[name].isin([-1, "none"])) if name in runs else np.nan
    for name in {"new_edges", "neighbors", "probability"} & {*runs}:
        runs[name] = runs[name].mask(runs[name] == -1)
    runs["factor"] = runs.factor.where(runs.algorithm == "weighted_factor")
    runs["sources"] = runs.sources.where(runs.start == "source")
    runs["rounds"] = runs.num_rounds.where(runs.converged | (runs.get("cut_off", 0) > 0), np.inf)
    runs["reached"] = runs.reached if "reached" in runs else runs.converged.map({True: 1, False: np.nan})
    runs["rounds"] = runs.rounds.mask(have_stalled(runs))
    runs["reached_all"] = runs.reached == 1
    runs["sample"] = runs.groupby(["id", "graph", "execution"]).ngroup()
    runs["setting"] = runs.groupby(SETTINGS, dropna=False).ngroup()
    return runs.reset_index(drop=True)


def have_stalled(runs):
    """Marks the runs whose rumor could not spread, by the rule of docs/concepts/faults.md. Their rounds do not count."""
    is_lost, cut_off = runs.converged & (runs.value == 1), runs.get("cut_off", 0)
    is_minority = (cut_off > 0) & (runs.reached + cut_off < 0.9999)
    told_nobody = (runs.get("useful", 1) == 0) & (is_lost | (cut_off > 0))
    can_die_out = runs.interest_k.notna() | runs.beta.notna()
    return (runs.start == "source") & told_nobody.where(can_die_out, is_lost | is_minority)


def parts_of(runs, name):
    """Returns the columns and values that a name such as "default (push, fan-out 2)" states."""
    parts = {}
    for part in filter(None, re.split(r", | \(|\)", name)):
        if part.startswith("without "):
            continue
        plain = [column for column in ("algorithm", "protocol", "family", "graph") if (runs[column] == part).any()]
        match = re.fullmatch(r"(interest) (\w+ \w+ \d+)|(.+)[ =](\S+)", part)
        if not plain and not match:
            raise Wrong(f"{part!r} in {name!r} names nothing")
        column, value = (plain[0], part) if plain else filter(None, match.groups())
        parts[column_of(column)] = float(value) if re.fullmatch(r"[\d.]+", value) else value
    return parts


def having(runs, parts):
    """Returns the runs with these values, and those to which they do not apply; none if no run has one of them."""
    for column, value in parts.items():
        runs = runs[runs[column].isna() | (runs[column] == value)]
    return runs if all((runs[column] == value).any() for column, value in parts.items()) else runs[:0]


def table_of(runs, title, caption):
    """Returns the runs that the caption of a ranking's figure describes."""
    said = {kind: text.split("; ") for kind, text in re.findall(r"(Fixed|Varied): (.*?)\.(?: |$)", caption)}
    fixed = {column: value for text in said["Fixed"] for column, value in parts_of(runs, text).items()}
    if last := re.search(r"Runs last \D*(\d+)", caption):
        fixed["until_fixed"] = int(last[1])
    if "of an epidemic" in caption:
        # Its caption names no aggregate, because it has no other.
        fixed["aggregate"] = "minimum"
    for column in GIVEN:
        if not any(column_of(text).startswith(f"{column}_") for text in said.get("Varied", [])):
            value = fixed.get(column, UNSAID.get(column))
            runs = runs[(runs[column] == value) | (runs[column].isna() & (column not in fixed))]
    if "gamma" in fixed:
        # SI has its own table, because its runs end by another rule.
        runs = having(runs, {"gamma": fixed["gamma"]})
    graph = re.search(r" on (\S+)", title)
    return runs[runs.graph == graph[1]] if graph and not graph[1].isdigit() else runs


def estimate(runs, statistic):
    """Returns the value of "rounds" or "rounds:p90" and the ends of its interval; None if it has no value."""
    name, _, summary = statistic.partition(":")
    # A run that stopped at its limit has no total.
    known = runs[name].where(runs.rounds != np.inf) if name in ("messages", "exchanges") else runs[name]
    if name == "rounds" and known.notna().any():
        known = known.dropna()
    values = np.sort(known.astype(float).fillna(np.inf).to_numpy())
    count, is_alike = len(values), values[0] == values[-1]
    if summary:
        share = 0.5 if summary == "median" else int(summary[1:]) / 100
        value = np.quantile(np.minimum(values, 1e300), share)
        low, high = stats.binom.ppf([0.025, 0.975], count, share).astype(int)
        ends = [values[low - 1], values[high]] if low > 0 and high < count and not is_alike else []
    elif name in ("converged", "reached_all"):
        value, ends = values.mean(), stats.binomtest(int(values.sum()), count).proportion_ci()
    else:
        value, ends = values.mean(), []
        if count >= 5 and not is_alike and value < np.inf:
            ends = stats.t.interval(0.95, count - 1, value, stats.sem(values))
    if value > 1e200:
        return None
    return value, list(ends) if np.isfinite(ends).all() else []


def bounded(runs, statistic):
    """The same, with an interval that ends where the outcome does."""
    found = estimate(runs, statistic)
    return found and (found[0], list(np.clip(found[1], 0, 1 if statistic in ("reached", "residue") else np.inf)))


def statistic_of(label):
    """Returns "rounds:p90" for the label of an axis."""
    label = label.removesuffix(" (%)")
    shares = {"share of runs that reach all nodes": "reached_all", "share of runs that converge": "converged"}
    if label in shares:
        return shares[label]
    kind, percent, words = re.fullmatch(r"(mean|median|(\d+) % quantile of) (.+)", label).groups()
    name = {"load of the busiest node": "max_load", "share of nodes reached": "reached", "final size": "final_size"}.get(words, words)
    return name if kind == "mean" else f"{name}:{f'p{percent}' if percent else kind}"


def axis_of(ticks, label, caption):
    """Returns the function from a value to its pixels. Axes show shares in percent."""
    name = label.removesuffix(" (%)")
    axis = Axis(ticks, f"axis of {name} is logarithmic" in caption)
    return axis if name == label else lambda share: axis(100 * share)


class Reading:
    """Compares the figures of one study with its runs."""

    def __init__(self, folder):
        self.folder, self.all, self.counts = folder, read_runs(folder / "results"), Counter()

    def same(self, what, drawn, wanted):
        """Checks that each mark is wanted, and that each wanted one is drawn. Marks are (style, pixels…)."""
        for some, others, problem in ((drawn, wanted, "is not in the data"), (wanted, drawn, "is missing")):
            for style, *pixels in some:
                near = (all(abs(a - b) <= PIXELS for a, b in zip(pixels, other[1:])) for other in others if other[0] == style)
                if not any(near):
                    raise Wrong(f"{what}: the mark {style} at {np.round(pixels, 1)} {problem}")
        self.counts["marks"] += len(drawn)

    def one(self, runs, name):
        """Returns the runs of a name, which must not mix settings."""
        own = having(runs, parts_of(self.all, name))
        if own.setting.nunique() != 1:
            raise Wrong(f"{name!r} stands for {own.setting.nunique()} combinations of settings")
        return own

    def covers(self, runs, shown):
        if missing := set(runs["sample"]) - {sample for own in shown for sample in own["sample"]}:
            raise Wrong(f"no name stands for {runs[runs['sample'].isin(missing)].simulation.unique()}")

    def lines(self, runs, names):
        """Returns the runs of each name in a panel. A name gives way to one that says the same and more."""
        parts = {name: parts_of(self.all, name) for name in names}
        found = {name: own for name in names if len(own := having(runs, parts[name]))}
        return {name: own for name, own in found.items() if not any(parts[name].items() < parts[other].items() for other in found)}

    def trend(self, file, title, caption):
        panels, legend, y_label = read_grid(file)
        statistic = statistic_of(y_label or panels[0].x_label)
        by = column_of(title.partition(" by ")[2])
        shown = []
        for panel in panels:
            runs = having(self.all, parts_of(self.all, joined(panel.title)))
            x = axis_of(panel.x_ticks, panel.x_label, caption)
            y = y_label and axis_of(panel.y_ticks, y_label, caption)
            dots, ends, segments = [], [], []
            for name, line in self.lines(runs, legend or [""]).items():
                only = [next((mark[0] for mark in marks), "-") for marks in (panel.dots, panel.segments)]
                style, dashes = legend.get(name, only)
                if y:
                    levels = sorted(line[by].dropna().unique()) or sorted(self.all[by].dropna().unique())
                    places = {level: line[line[by].isna() | (line[by] == level)] for level in levels}
                else:
                    rows = self.lines(line, [row for row, _ in panel.rows])
                    places = {at: rows[row] for row, at in panel.rows if row in rows}
                before = None
                for at, own in places.items():
                    if own.setting.nunique() > 1:
                        raise Wrong(f"a point of {name!r} in {panel.title} mixes settings")
                    shown.append(own)
                    found = bounded(own, statistic)
                    pixels = (lambda value: (x(at), y(value))) if y else lambda value: (x(value), at)
                    if found:
                        dots.append((style, *pixels(found[0])))
                        ends += [(style[0], *pixels(end)) for end in found[1]]
                        segments += [(dashes, *before, *pixels(found[0]))] if y and before else []
                    before = found and pixels(found[0])
                    self.counts["gaps"] += found is None
            drawn = [panel.dots, panel.ends]
            if not y:
                # Dots of one row are set apart. Without a legend, the names of the rows tell series apart.
                row_at = lambda at: min((middle for _, middle in panel.rows), key=lambda middle: abs(middle - at))
                rowed = lambda marks: [(style if legend else None, at, row_at(height)) for style, at, height in marks]
                drawn, dots, ends = map(rowed, drawn), rowed(dots), rowed(ends)
            for marks, wanted in zip([*drawn, panel.segments], (dots, ends, segments)):
                self.same(f"{statistic} in {panel.title}", marks, wanted)
        self.covers(self.all, shown)

    def choice(self, file, title, caption):
        panels, legend, y_label = read_grid(file)
        outcome, cost = statistic_of(y_label), statistic_of(panels[0].x_label)
        limit = next((name for name in legend if "<=" in name), None)
        shown = []
        for panel in panels:
            case, verdict = re.fullmatch(r"(.*?) ?(none chosen|chosen: .*)?", joined(panel.title)).groups("")
            x, y = axis_of(panel.x_ticks, panel.x_label, caption), axis_of(panel.y_ticks, y_label, caption)
            names = [name for name in legend if name not in ("frontier", "chosen", limit)]
            dots, ends, points = [], [], []
            for name, own in self.lines(having(self.all, parts_of(self.all, case)), names).items():
                shown.append(self.one(own, name))
                across, up, style = bounded(own, cost), bounded(own, outcome), legend[name][0]
                if across and up:
                    points.append((across[0], up[0]))
                    at = (x(across[0]), y(up[0]))
                    dots += [(style, *at)] + ([(legend["chosen"][0], *at)] if verdict == f"chosen: {name}" else [])
                    ends += [(style[0], x(end), at[1]) for end in across[1]] + [(style[0], at[0], y(end)) for end in up[1]]
            self.same(case, panel.dots, dots)
            self.same(case, panel.ends, ends)
            sign = -1 if outcome in ("reached", "reached_all", "converged") else 1
            best = sorted({(a, b) for a, b in points if not any((c, d) != (a, b) and c <= a and sign * d <= sign * b for c, d in points)})
            steps = [(x(c), y(level)) for (_, b), (c, d) in zip(best, best[1:]) for level in (b, d)]
            of = lambda name: [one for one in panel.segments if one[0] == legend[name][1]]
            first = [(x(a), y(b)) for a, b in best[:1]]
            self.same(f"frontier of {case}", [(0, *one[3:]) for one in of("frontier")], [(0, *at) for at in first + steps])
            if limit:
                self.same(limit, [(0, one[2], one[4]) for one in of(limit)], [(0, *[y(float(limit.split("=")[1]))] * 2)])
        self.covers(self.all, shown)

    def rows(self, file, kind, table):
        axis, label, rows = read_rows(file, kind in ("speed-up", "over-graphs"))
        named = {name: self.one(table, name) for name, _ in rows}
        for name, marks in rows:
            own, wanted = named[name], []
            if kind == "load":
                wanted = [("dot", own.max_load.mean()), ("line", own.max_load.mean()), ("line", 0)]
            elif kind == "rounds":
                self.discs(name, axis, [mark for mark in marks if mark[0] == "disc"], own.rounds[own.rounds < np.inf])
                marks = [mark for mark in marks if mark[0] != "disc"]
                if found := estimate(own, "rounds"):
                    wanted = [("dot", found[0]), *(("ink", end) for end in found[1] or found[:1])]
                    wanted += zip(("line", "box", "median", "box", "line"), own.rounds.quantile([0, 0.25, 0.5, 0.75, 1]))
            else:
                base = self.one(table, label.removeprefix("times as fast as "))
                ratios = base.groupby("graph").rounds.mean() / own.groupby("graph").rounds.mean()
                is_base = base.setting.iloc[0] == own.setting.iloc[0]
                marks = [mark for mark in marks if mark[0] in ("dot", "disc")]
                if is_base or own.rounds.max() < np.inf:
                    wanted = [("dot", 1 if is_base else stats.gmean(ratios))]
                    wanted += [("disc", ratio) for ratio in ratios if kind == "over-graphs" and not is_base]
            what = f"{name} has {[(mark[0], round(axis.value(mark[1]), 2)) for mark in marks]}, and pandas {[(one, round(float(value), 2)) for one, value in wanted]}"
            self.same(what, [mark[:2] for mark in marks], [(one, axis(value)) for one, value in wanted])
        self.covers(with_means(table) if kind == "over-graphs" else table, named.values())

    def discs(self, name, axis, discs, rounds):
        """Each disc is the mean of the next few runs, and its area is in proportion to their number."""
        rest, areas = sorted(rounds), []
        for _, at, radius in sorted(discs):
            counts = [count for count in range(1, len(rest) + 1) if rest[count - 1] not in rest[count:]]
            count = min(counts, key=lambda count: abs(axis(np.mean(rest[:count])) - at), default=0)
            self.same(f"runs of {name}", [(0, at)], [(0, axis(np.mean(rest[:count])))] if count else [])
            rest, areas = rest[count:], [*areas, (radius, math.sqrt(count))]
        unit = max(areas, default=(1, 1))
        if rest or any(abs(radius - root * unit[0] / unit[1]) > 0.15 for radius, root in areas):
            raise Wrong(f"the discs of {name} do not show the runs {sorted(rounds)}")

    def against(self, file, kind, table):
        """Checks mean rounds or the nodes reached against messages, or against measures of the graphs."""
        panels, legend, y_label = read_grid(file)
        named = {name: self.one(table, name) for name in legend}
        is_reach = y_label == "nodes reached (%)"
        for panel in panels:
            x, y, dots, ends = Axis(panel.x_ticks), Axis(panel.y_ticks), [], []
            for name, own in ((name, own) for name, runs in named.items() for _, own in runs.groupby("graph")):
                at = x((own.messages / own.nodes if kind == "messages" else own[column_of(panel.x_label)]).mean())
                value, interval = bounded(own, "residue") if is_reach else estimate(own, "rounds")
                up = (lambda residue: y(100 * (1 - residue))) if is_reach else y
                dots.append((legend[name][0], at, up(value)))
                ends += [(legend[name][0][0], at, up(end)) for end in interval]
            self.same(panel.x_label, panel.dots, dots)
            if table.graph.nunique() < 5:
                self.same(f"intervals by {panel.x_label}", panel.ends, ends)
        known = table if is_reach else with_means(table)
        if kind == "messages" or known.setting.nunique() <= 12:
            self.covers(known, named.values())

    def curves(self, file, kind, table):
        panels, legend, y_label = read_grid(file)
        named = [self.one(table, joined(panel.title)) for panel in panels]
        is_share = y_label.startswith("%")
        base = next((name for name, (_, (_, dashes)) in legend.items() if dashes), None)
        for panel, own in zip(panels, named):
            x, y = Axis(panel.x_ticks), Axis(panel.y_ticks, not is_share)
            for style in {segment[0] for segment in panel.segments}:
                runs = self.one(table, base) if style[1] else own
                corners = sorted({end for one in panel.segments if one[0] == style for end in (one[1:3], one[3:])})
                curves = list(self.stored_curves(runs, "holding" if is_share else "spread"))
                scale = 100 / runs.nodes.iloc[0] if is_share else 1
                floor = math.inf if is_share else max(mark[2] for one in panels for mark in one.ends)

                def at(pixel, share):
                    """Long axes have several rounds in a pixel."""
                    rounds = range(max(0, math.ceil(x.value(pixel - 0.3))), math.floor(x.value(pixel + 0.3)) + 1)
                    values = (np.quantile([curve[min(one, len(curve) - 1)] for curve in curves], share) for one in rounds)
                    return [min(floor, y(scale * value)) for value in values]

                band = [] if style[1] else [(end[1:], (0.1, 0.9)) for end in panel.ends]
                for (across, up), shares in [(corner, (0.5,)) for corner in corners] + band:
                    if not any(abs(up - wanted) <= PIXELS for share in shares for wanted in at(across, share)):
                        raise Wrong(f"{panel.title} has {y.value(up)} in round {x.value(across)}")
                    self.counts["marks"] += 1
            if not panel.ends:
                raise Wrong(f"{panel.title} has no curve")
        self.covers(table, named)

    def states(self, file, kind, table):
        panels, legend, _ = read_grid(file)
        shown = []
        for panel in panels:
            name, large, total = re.fullmatch(r"(.*?)(?:: large outbreaks, (\d+) of (\d+) runs)?", joined(panel.title)).groups()
            shown.append(own := self.one(table, name))
            if total and int(total) != len(own):
                raise Wrong(f"{panel.title} has {len(own)} runs")
            reached, active = (100 * self.by_round(own, curve) / own.nodes.iloc[0] for curve in ("holding", "activeNodes"))
            largest = np.argsort(-reached[:, -1])[: int(large or len(own))]
            for state, curves in {"susceptible": 100 - reached, "active": active, "stopped": reached - active}.items():
                self.band(panel, Axis(panel.y_ticks), legend[state][1][0], curves[largest])
            self.counts["large outbreaks"] += bool(large)
        self.covers(table[table.beta.notna()], shown)

    def mean_error(self, file, kind, table):
        panels, _, _ = read_grid(file)
        shown = []
        for panel in panels:
            name, is_exact, _ = joined(panel.title).partition(": median 0 in all rounds")
            shown.append(own := self.one(table, name))
            curves = self.by_round(own, "meanErrors")
            # Curves have 4 significant digits.
            if not np.allclose(sorted(curves[:, -1]), sorted(own.mean_error), rtol=5e-4) or bool(is_exact) == np.median(curves, axis=0).any():
                raise Wrong(f"{panel.title} does not fit the column mean_error")
            if not is_exact:
                self.band(panel, Axis(panel.y_ticks, True), panel.segments[0][0][0], curves)
        self.covers(table, shown)

    def band(self, panel, y, color, curves):
        """Checks that the line of a color is the median of the curves, and its band their 10th and 90th percentile."""
        x = Axis(panel.x_ticks)
        line = {end for segment in panel.segments if segment[0][0] == color for end in (segment[1:3], segment[3:])}
        band = [end[1:] for end in panel.ends if end[0] == color]
        for corners, shares in ((line, [0.5]), (band, [0.1, 0.9])):
            values = np.quantile(curves, shares, axis=0)
            if not corners and values[0].any():
                raise Wrong(f"{panel.title} lacks the quantiles {shares} in {color}")
            for across, up in corners:
                rounds = np.arange(math.ceil(x.value(across - 0.3)), math.floor(x.value(across + 0.3)) + 1)
                if not any(abs(up - y(value)) <= PIXELS for value in values.take(rounds, axis=1, mode="clip").flat):
                    raise Wrong(f"{panel.title} has {y.value(up)} in round {x.value(across)}")
            self.counts["marks"] += len(corners)

    def by_round(self, runs, kind):
        """Returns a matrix of runs by rounds, in which a run that has ended keeps its last value."""
        length = runs.num_rounds.max() + 1
        return np.array([np.pad(curve, (0, length - len(curve)), "edge") for curve in self.stored_curves(runs, kind)])

    def stored_curves(self, runs, kind):
        first = runs.iloc[0]
        for file in self.folder.glob(f"results/*{first.id}/_gossip/{first.graph}/runs-*.jsonl"):
            records = map(json.loads, file.read_text().splitlines())
            yield from (record[kind] for record in records if record["execution"] == first.execution)

    def check(self, file, title, caption):
        name = re.sub(r"-(1-column|2-columns)$", "", file.stem)
        ranking = re.search(r"^\d.*-(rounds|speed-up|curves|messages|load|states|mean-error)$|^over-graphs.*(measures)$|^(over-graphs)", name)
        if ranking:
            kind = ranking[ranking.lastindex]
            readers = {"curves": self.curves, "states": self.states, "mean-error": self.mean_error}
            read = self.against if kind in ("messages", "measures") else readers.get(kind, self.rows)
            read(file, kind, table_of(self.all, title, caption))
        else:
            kind = "choice" if "-against-" in name else "trend"
            getattr(self, kind)(file, title, caption)
        self.counts[kind] += 1


def with_means(runs):
    """Returns the runs of the settings that have mean rounds on all graphs."""
    return runs[runs.groupby("setting").rounds.transform("max") < np.inf]


def read_captions(text):
    """Returns each figure's title and notes, with the settings of the figure to which these refer."""
    found = re.findall(r"\]\((\S+)-2-columns.svg\)\n\n\*\*(.*?)\.\*\* .*\n\n\*Notes\.\* (.*)", text)
    settings = {title: re.search(r"(Graphs?|Network): .*|$", notes)[0] for _, title, notes in reversed(found)}
    resolved = lambda notes: re.sub(r'All settings are as in "(.*)"\.$', lambda match: settings[match[1]], notes)
    return {name: (title, resolved(notes)) for name, title, notes in found}


def check_study(number):
    """Returns what was read of a study's figures, and what is wrong with them."""
    study, wrong = (fixed_study if number in range(STUDIES, STUDIES + len(FIXED)) else random_study)(number), []
    with tempfile.TemporaryDirectory() as name:
        folder = Path(name)
        (folder / "study.yaml").write_text(json.dumps({**study, "figures": "figures", "allFigures": True}))
        try:
            gossip("study", folder / "study.yaml", "--results", folder / "results", "--jobs", 1, "--no-exit-code")
            reading = Reading(folder)
        except Wrong as error:
            return Counter(), [f"study {number}: {json.dumps(study)}\n  {error}"]
        captions = re.sub(r"\\(.)", r"\1", (folder / "figures/captions.md").read_text())
        described = read_captions(captions)
        for file in sorted(folder.glob("figures/*.svg")):
            try:
                reading.check(file, *described[re.sub(r"-(1-column|2-columns)$", "", file.stem)])
            except Exception as error:
                wrong.append(f"  {file.name}: {error if isinstance(error, Wrong) else repr(error)}")
    return reading.counts, [f"study {number}: {json.dumps(study)}", *wrong] if wrong else []


if __name__ == "__main__":
    numbers = [int(number) for number in sys.argv[1:]] or range(STUDIES + len(FIXED))
    total, has_failed = Counter(), False
    with ProcessPoolExecutor(2) as pool:
        for counts, wrong in pool.map(check_study, numbers):
            total, has_failed = total + counts, has_failed or bool(wrong)
            print(*wrong, sep="\n", end="\n" if wrong else "", flush=True)
    print(f"{len(numbers)} studies:", ", ".join(f"{count} {kind}" for kind, count in total.most_common()))
    kinds = {"trend", "choice", "over-graphs", "measures", "rounds", "speed-up", "curves", "messages", "load", "gaps", "states", "large outbreaks", "mean-error"}
    if not sys.argv[1:] and (unseen := kinds - set(total)):
        sys.exit(f"no study has {unseen}")
    sys.exit(int(has_failed))
