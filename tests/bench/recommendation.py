#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Measures for results/protocols.md whether the advice of `compare --tune` holds, and is as fast as a full grid's best.

The search, the grid and the final measurement each have their own seeds. Comparisons that OUT already holds are resumed or only read.
"""

import argparse
import csv
import itertools
import math
import resource
import statistics
from pathlib import Path

from tuned import compare, values_of

GRID_SEEDS = list(range(201, 207))
FINAL_SEEDS = list(range(301, 331))
T_QUANTILE = 2.045  # For a 95 % interval with the 29 degrees of freedom of FINAL_SEEDS.
UNTUNED_RATE = "training.learning_rate=0.1"  # A search that started from the playground's tuned rate would have it too easy.

SHARES = [0.03, 0.1, 0.3, 1]
PERIODS = [1, 3, 10, 30, 100]
GRIDS = {"gosgd": {"protocol.probability": SHARES}, "update-gossip": {"protocol.density": [0.01, *SHARES]},
         "local-sgd": {"protocol.tau": PERIODS}, "easgd": {"protocol.tau": PERIODS[:4], "protocol.alpha": [0.125, 0.25, 0.5, 1]},
         "allreduce": {}}

DIGITS = {"dataset": {"id": "digits", "partition": {"kind": "dirichlet", "alpha": 0.1}}, "model": {"id": "softmax"},
          "training": {"batch": 16, "learning_rate": 0.1}, "workers": {"count": 6, "step_ms": 20},
          "evaluation": {"every_s": 0.1, "samples": 0}, "stop": {"epochs": 0}}
# Each case has its scenario, its settings, its protocols and the learning rates of its grid.
CASES = {
    "Playground, 30 ms, 1 % packet loss": (
        "playground", ["network.latency_ms=30", "network.packet_loss=0.01", "stop.seconds=25", "stop.target_accuracy=0.9"],
        ["gosgd", "local-sgd"], [0.2, 0.4, 0.8, 1.6]),
    "Non-IID digits, 20 ms, 1 Mbit/s": (
        DIGITS, ["network.latency_ms=20", "network.bandwidth_mbps=1", "stop.seconds=10", "stop.target_accuracy=0.8"],
        ["gosgd", "update-gossip", "local-sgd", "allreduce"], [0.1, 0.2, 0.4, 0.8, 1.6, 3.2]),
    "Non-IID digits, 2 ms, one straggler": (
        DIGITS, ["network.latency_ms=2", "workers.speed=[0.25,1,1,1,1,1]", "stop.seconds=10", "stop.target_accuracy=0.8"],
        ["gosgd", "easgd"], [0.1, 0.2, 0.4, 0.8, 1.6]),
}


RUN_ON_SEEDS = list(range(401, 411))
WINDOW_PROTOCOLS = ["gosgd", "update-gossip", "local-sgd", "allreduce"]
# Each bundled example has its settings and its target.
EXAMPLES = {
    "Factories, slowed, 120 ms, 0.5 %, 3 Mbit/s": (
        "lab-factories", ["network.latency_ms=120", "network.packet_loss=0.005", "network.bandwidth_mbps=3"], 0.9),
    "Factories, 0.55 ms per step, 40 ms, 0.25 %, 20 Mbit/s": (
        "lab-factories",
        ["workers.step_ms=0.55", "network.latency_ms=40", "network.packet_loss=0.0025", "network.bandwidth_mbps=20"], 0.9),
    "Playground, 30 ms, 1 %": ("playground", ["network.latency_ms=30", "network.packet_loss=0.01"], 0.9),
    "One slow PC": ("lab-slow-pc", [], 0.7),
    "An unreliable network": ("lab-unreliable-network", [], 0.85),
}


def grid_variants(protocols, learning_rates):
    for protocol in protocols:
        axes = {"protocol.id": [protocol], **GRIDS[protocol], "training.learning_rate": learning_rates}
        yield from ({"set": dict(zip(axes, values))} for values in itertools.product(*axes.values()))


def fastest(rows):
    return min((row for row in rows if row["reached"] == row["runs"]), key=lambda row: row["time_to_target_s"])


def ratio_text(values, references):
    """Returns the ratio of two means with its interval, by the delta method over the paired seeds."""
    mean, reference_mean = statistics.mean(values), statistics.mean(references)
    differences = [value / mean - reference / reference_mean for value, reference in zip(values, references)]
    spread = math.exp(T_QUANTILE * statistics.stdev(differences) / math.sqrt(len(differences)))
    ratio = mean / reference_mean
    return f"{ratio:.2f} ({ratio / spread:.2f}–{ratio * spread:.2f})"


def setting_text(row):
    return ", ".join(f"{key.split('.')[1]} {value}" for key, value in values_of(row).items()).removeprefix("id ")


def final_runs(cli, common, row, out):
    """Returns the times, the traffic and the misses of a setting. A run that misses the target counts with all it took."""
    folder = out / setting_text(row).replace(", ", "-").replace(" ", "")
    compare(cli, {**common, "variants": [{"set": values_of(row)}], "seeds": FINAL_SEEDS}, folder)
    with (folder / "runs.csv").open(encoding="utf-8-sig") as file:
        runs = list(csv.DictReader(file))
    return ([float(run["time_to_target_s"] or run["time_s"]) for run in runs],
            [float(run["bytes_to_target"] or run["bytes_sent"]) for run in runs], sum(not run["time_to_target_s"] for run in runs))


def print_row(cli, common, name, chosen, reference, out):
    times, traffic, misses = final_runs(cli, common, chosen, out)
    grid_times, grid_traffic, grid_misses = final_runs(cli, common, reference, out)
    print(f"| {name} | {setting_text(chosen)} | {setting_text(reference)} | {statistics.mean(times):.2f} s "
          f"| {ratio_text(times, grid_times)} | {ratio_text(traffic, grid_traffic)} | {misses} / {grid_misses} |", flush=True)


def print_examples(cli, out):
    print("| Example | Advice | Time | Kept at twice the time | CPU time of the search |\n|---|---|--:|--:|--:|")
    for number, (name, (scenario, settings, target)) in enumerate(EXAMPLES.items()):
        folder = out / f"example-{number}"
        before = resource.getrusage(resource.RUSAGE_CHILDREN).ru_utime
        search = compare(cli, {"scenario": scenario, "set": settings, "protocols": WINDOW_PROTOCOLS, "tune": True}, folder / "search")
        cpu_s = resource.getrusage(resource.RUSAGE_CHILDREN).ru_utime - before
        chosen = next(row for row in search["variants"] if row["variant"] == search["recommended"])
        time_s = chosen["time_to_target_s"]
        run_on = [*settings, *search["recommended_settings"], f"stop.seconds={2 * time_s}", "evaluation.every_s=1000"]
        compare(cli, {"scenario": scenario, "set": run_on, "seeds": RUN_ON_SEEDS}, folder / "run-on")
        with (folder / "run-on" / "runs.csv").open(encoding="utf-8-sig") as file:
            kept = sum(float(run["accuracy"] or 0) >= target - 0.05 for run in csv.DictReader(file))
        print(f"| {name} | {setting_text(chosen)} | {time_s:.2f} s | {kept} of {len(RUN_ON_SEEDS)} | {cpu_s:.0f} s |", flush=True)


def print_grids(cli, folder):
    print("| Scenario | Recommended | Fastest of the grid | Time | Relative time | Relative traffic | Misses |\n|---|---|---|--:|--:|--:|--:|")
    for number, (name, (scenario, settings, protocols, learning_rates)) in enumerate(CASES.items()):
        out = folder / str(number)
        common = {"scenario": scenario, "set": settings}
        search = compare(cli, {**common, "set": [*settings, UNTUNED_RATE], "protocols": protocols, "tune": True}, out / "search")
        grid = compare(cli, {**common, "variants": list(grid_variants(protocols, learning_rates)), "seeds": GRID_SEEDS}, out / "grid")
        chosen = next(row for row in search["variants"] if row["variant"] == search["recommended"])
        print_row(cli, common, name, chosen, fastest(grid["variants"]), out)


def main():
    tables = {"examples": print_examples, "grids": print_grids}
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("out", metavar="OUT", type=Path, help="the folder for the comparisons")
    parser.add_argument("--cli", default="build/release/bin/gossiplab-cli")
    parser.add_argument("--tables", nargs="+", choices=tables, default=list(tables))
    arguments = parser.parse_args()
    for name in arguments.tables:
        tables[name](arguments.cli, arguments.out)


if __name__ == "__main__":
    main()
