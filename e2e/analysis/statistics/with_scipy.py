"""Computes the numbers of `gossip compare --format json` (standard input) again, with SciPy and statsmodels."""

import json
import math
import sys

import numpy as np
from scipy import optimize, stats
from statsmodels.stats.multitest import multipletests
from statsmodels.stats.weightstats import DescrStatsW

checked = 0


def same(what, ours, theirs):
    global checked
    checked += 1
    if not math.isclose(ours, theirs, rel_tol=1e-6, abs_tol=1e-12):
        sys.exit(f"{what}: gossip says {ours}, SciPy {theirs}")


def test(above, below, ratio, paired):
    if paired:
        return stats.ttest_rel(above, ratio * below).pvalue
    return stats.ttest_ind(above, ratio * below, equal_var=False).pvalue


def fieller(above, below, level):
    """The closed form, which gossip does not use."""
    count = len(above)
    squared = stats.t.ppf(1 - level / 2, count - 1) ** 2 / count
    (a, ab), (_, b) = np.cov(above, below)
    first = below.mean() ** 2 - squared * b
    middle = above.mean() * below.mean() - squared * ab
    root = math.sqrt(middle**2 - first * (above.mean() ** 2 - squared * a))
    return (middle - root) / first, (middle + root) / first


def welch(above, below, level):
    ratio = above.mean() / below.mean()
    border = lambda far: optimize.brentq(
        lambda tried: test(above, below, tried, False) - level, far, ratio, xtol=1e-13
    )
    return border(ratio / 3), border(ratio * 3)


def check_graph(table):
    rows = table["rows"]
    comparisons = table["comparisons"]
    name = table["conditions"]["graph"]
    baseline = np.array(next(row for row in rows if row["isBaseline"])["rounds"], float)
    raw, adjusted = [], []
    for row in rows:
        what = f"{name}, {row['algorithm']}"
        rounds = np.array(row["rounds"], float)
        same(f"{what}: mean", row["meanRounds"], rounds.mean())
        same(f"{what}: sd", row["deviation"], rounds.std(ddof=1))
        same(f"{what}: median", row["medianRounds"], np.median(rounds))
        low, high = DescrStatsW(rounds).tconfint_mean()
        same(f"{what}: mean, low", row["interval"]["low"], low)
        same(f"{what}: mean, high", row["interval"]["high"], high)
        contrast = row["contrast"]
        if contrast is None or contrast["probability"] is None:
            continue
        paired = contrast["pairs"] is not None
        level = 0.05 / comparisons
        low, high = (fieller if paired else welch)(baseline, rounds, level)
        same(f"{what}: ratio", contrast["ratio"], baseline.mean() / rounds.mean())
        same(f"{what}: ratio, low", contrast["interval"]["low"], low)
        same(f"{what}: ratio, high", contrast["interval"]["high"], high)
        wins = stats.mannwhitneyu(baseline, rounds).statistic / len(baseline) / len(rounds)
        same(f"{what}: wins", contrast["superiority"], wins)
        raw.append(test(baseline, rounds, 1, paired))
        adjusted.append(contrast["probability"])
    if len(raw) == comparisons:
        for ours, theirs in zip(adjusted, multipletests(raw, method="bonferroni")[1]):
            same(f"{name}: p", ours, theirs)


def check_series(series, graphs):
    tables = [graphs[index]["rows"] for index in series["graphs"]]
    means = [{row["algorithm"]: row["meanRounds"] for row in rows} for rows in tables]
    baseline = next(row["algorithm"] for row in series["rows"] if row["isBaseline"])
    for row in series["rows"]:
        if row["isBaseline"]:
            continue
        logs = np.log([mean[baseline] / mean[row["algorithm"]] for mean in means])
        what = f"over graphs, {row['algorithm']}"
        same(f"{what}: ratio", row["ratio"], stats.gmean(np.exp(logs)))
        found = stats.ttest_1samp(logs, 0)
        low, high = found.confidence_interval(1 - 0.05 / series["comparisons"])
        same(f"{what}: low", row["interval"]["low"], math.exp(low))
        same(f"{what}: high", row["interval"]["high"], math.exp(high))
        same(f"{what}: p", row["probability"], min(1, found.pvalue * series["comparisons"]))


comparison = json.load(sys.stdin)
for graph in comparison["graphs"]:
    check_graph(graph)
for one in comparison["series"]:
    check_series(one, comparison["graphs"])
print(f"{checked} numbers agree with SciPy and statsmodels to 6 digits")
