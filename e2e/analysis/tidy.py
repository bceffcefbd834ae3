"""tidy.py FOLDER OUTCOME…: checks the tables that tidy.ts has exported, with the defaults of pandas."""
import json
import sys
from pathlib import Path

import pandas as pd
from pandas.api.types import is_numeric_dtype

folder, outcomes = Path(sys.argv[1]), sys.argv[2:]
manifests = {one["id"]: one for one in (json.loads(path.read_text()) for path in folder.glob("results/*/manifest.json"))}
PUBLISHED_RUNS = 2
count = PUBLISHED_RUNS + sum(len(m["graphs"]) * len(m["executions"]) * m["spec"]["repetitions"] for m in manifests.values())
NUMBERS = "factor prior_partner_factor weighting_param_a fan_out loss crash_share crash_at interest_k sources power node_count beta gamma"

for name, runs in [("CSV", pd.read_csv(folder / "runs.csv")), ("Parquet", pd.read_parquet(folder / "runs.parquet"))]:
    settings = [column for column in runs if column not in [*outcomes, "run", "converged", "value"]]
    kept = runs.groupby(settings).size().sum()
    assert len(runs) == kept == count, (name, len(runs), kept, count, runs[settings].isna().sum().loc[lambda n: n > 0])
    for column in [*NUMBERS.split(), *(one for one in outcomes if one in runs)]:
        assert is_numeric_dtype(runs[column]), (name, column, runs[column].dtype)
    for run in runs[runs.id != "unknown"].itertuples():
        spec = manifests[run.id]["spec"]
        faults = spec.get("faults", {})
        assert (run.protocol, run.fan_out, run.loss, run.crash_share, run.interest_k, run.factor) == (
            spec.get("protocol", "push-pull"),
            spec.get("fanOut", 1),
            faults.get("loss", 0),
            faults.get("crash", {}).get("share", 0),
            spec.get("interest", {}).get("k", -1),
            manifests[run.id]["executions"][run.execution - 1].get("factor", 1),
        ), run
        assert (run.beta, run.gamma) == (spec.get("beta", -1), spec.get("gamma", -1)), run
        assert "beta" not in spec or 1 <= run.peak <= run.final_size == round(run.reached * run.nodes), run
        assert run.exchanges <= run.messages <= 2 * run.exchanges and (faults or run.lost == 0), run
        assert not run.converged or abs(run.reached + run.residue - 1) < 1e-9, run
    assert runs.traffic[runs.beta > 0].notna().all() and runs.mean_error[runs["aggregate"] == "mean"].notna().all(), name
    print(f"{name}: groups over {len(settings)} columns keep {kept} of {count} runs")

rows = pd.read_csv(folder / "compared.csv")
settings = ["graph", "graph_hash", "algorithm", "parameters", "seed", "protocol", "fan_out", "interest"]
estimates = [f"{outcome}{end}" for outcome in outcomes for end in ("", "_low", "_high")] + ["mean_traffic"]
settings += [column for column in rows.columns[rows.columns.get_loc("folder") :] if column not in [*estimates, *settings]]
assert rows.groupby(settings).runs.sum().sum() == count, rows[settings].isna().sum().loc[lambda n: n > 0]
assert all(is_numeric_dtype(rows[column]) for column in [*NUMBERS.split(), "final_size", "peak", "mean_error", "mean_traffic"])
print(f"gossip compare: groups over {len(settings)} columns keep {count} runs")
