#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Measures the races that the guided demo shows, and writes resources/demo/races.json.

Each protocol is tuned on TUNING_SEEDS, and then races with 20 other seeds. Comparisons that OUT already holds are resumed
or only read.
"""

import argparse
import csv
import functools
import json
import math
import re
from pathlib import Path

from tuned import SEEDS, compare

RACES = Path(__file__).resolve().parents[2] / "resources/demo/races.json"
NETWORKS = {"with_loss": ["network.latency_ms=150", "network.loss=0.1", "stop.seconds=30"],
            "without_loss": ["network.latency_ms=150", "network.loss=0", "stop.seconds=30"]}
GOSSIP = "update-gossip"
RIVALS = ["allreduce", "local-sgd"]

# The accuracy of this small model jumps from test to test, so the one seed of `compare --tune` would be too few.
TUNING_SEEDS = list(range(1, 11))
# The rivals always have a timeout, so that they survive a cut.
VALUES = {"learning_rate": [0.01, 0.02, 0.04, 0.08, 0.16, 0.32, 0.64, 1.28], "density": [0.012, 0.037, 0.11, 0.33, 1],
          "probability": [0.125, 0.25, 0.5, 1], "tau": [1, 2, 4, 8, 16, 32], "timeout_s": [0.125, 0.25, 0.5, 1, 2, 4]}
STARTS = {GOSSIP: {"learning_rate": 0.04, "density": 0.33},
          "allreduce": {"learning_rate": 0.04, "timeout_s": 0.5},
          "local-sgd": {"learning_rate": 0.16, "tau": 8, "timeout_s": 0.5},
          "gosgd": {"learning_rate": 0.16, "probability": 1}}


def race(cli, settings, protocols, seeds, folder):
    return compare(cli, {"scenario": "three-factories", "set": [*settings, "stop.target_accuracy=0.9"],
                         "protocols": protocols, "seeds": seeds}, folder)


def neighbors(point):
    for key, value in point.items():
        place = VALUES[key].index(value)
        yield from ({**point, key: other} for other in VALUES[key][max(0, place - 1):place + 2] if other != value)


def tuned_settings(cli, network, protocol, folder):
    """Moves to the fastest neighboring setting until none is faster."""
    def settings(values):
        return [f"protocol_overrides.{protocol}.{key}={value}" for key, value in zip(STARTS[protocol], values)]

    @functools.cache
    def seconds(*values):
        result = race(cli, network + settings(values), [protocol], TUNING_SEEDS, folder / "-".join(map(str, values)))
        return result["variants"][0]["time_to_target_s"] or math.inf

    best = STARTS[protocol]
    while (fastest := min(best, *neighbors(best), key=lambda point: seconds(*point.values()))) != best:
        best = fastest
    return settings(best.values())


def measure(cli, settings, folder):
    """Each rival meets update gossip in a comparison of its own, because a verdict speaks only of the leader."""
    variants, times, against = {}, {}, {}
    for rival in RIVALS:
        result = race(cli, settings, [GOSSIP, rival], SEEDS, folder / rival)
        variants |= {row["protocol"]: row for row in result["variants"]}
        with (folder / rival / "runs.csv").open(encoding="utf-8-sig") as file:
            times |= {(row["protocol"], int(row["seed"])): float(row["time_to_target_s"] or "inf") for row in csv.DictReader(file)}
        against[rival] = {"winner": next((row["protocol"] for row in result["variants"] if row["variant"] == result["best"]), ""),
                          "won": sum(times[GOSSIP, seed] < times[rival, seed] for seed in SEEDS),
                          "lost": sum(times[GOSSIP, seed] > times[rival, seed] for seed in SEEDS)}
    variants["gosgd"] = race(cli, settings, ["gosgd"], SEEDS, folder / "gosgd")["variants"][0]

    def distance_from_means(seed):
        return sum(abs(times[each, seed] - variants[each]["time_to_target_s"]) for each in (GOSSIP, "allreduce"))

    return {"set": settings, "races": len(SEEDS), "typical_seed": min(SEEDS, key=distance_from_means), "against": against,
            "protocols": {name: {"margin_s": round(row["time_to_target_s_high"] - row["time_to_target_s"], 3),
                                 "times_to_accuracy": [[round(value, 3) for value in pair] for pair in row["times_to_accuracy"]]}
                          for name, row in variants.items()}}


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("out", metavar="OUT", type=Path, help="the folder for the comparisons")
    parser.add_argument("--cli", default="build/release/bin/gossiplab-cli")
    arguments = parser.parse_args()
    races = {}
    for name, network in NETWORKS.items():
        tuned = [setting for protocol in STARTS
                 for setting in tuned_settings(arguments.cli, network, protocol, arguments.out / f"{name}-{protocol}")]
        races[name] = measure(arguments.cli, network + tuned, arguments.out / name)
    # Each curve stays on one line.
    RACES.write_text(re.sub(r"(?<=[\[\d\]])(,?)\n {10,}", r"\1", json.dumps(races, indent=2)) + "\n")


if __name__ == "__main__":
    main()
