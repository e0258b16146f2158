#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Measures the races that the guided demo shows, and writes resources/demo/races.json.

Each protocol is tuned by `compare --tune`. A search can miss the best settings, so those in races.json stay if they do better
on the seeds of the search. The races then use 20 other seeds. Comparisons that OUT already holds are resumed or only read.
"""

import argparse
import csv
import json
import re
from pathlib import Path

from tuned import SEEDS, best_points, compare, rank, values_of

RACES = Path(__file__).resolve().parents[2] / "resources/demo/races.json"
NETWORKS = {"with_loss": ["network.latency_ms=150", "network.packet_loss=0.007", "stop.seconds=30"],
            "without_loss": ["network.latency_ms=150", "network.packet_loss=0", "stop.seconds=30"]}
SCENARIO = RACES.parents[1] / "scenarios/three-factories.json"
GOSSIP = json.loads(SCENARIO.read_text())["protocol"]["id"]
VARIANT = "update-gossip"
RIVALS = ["allreduce", "local-sgd"]
# The rivals always have a timeout, so that they survive a cut.
TIMEOUTS = [f"protocol_overrides.{rival}.timeout_s=4" for rival in RIVALS]
PROTOCOLS = [GOSSIP, *RIVALS, VARIANT]
TUNING_SEEDS = list(range(1, 11))


def comparison(settings, protocols):
    return {"scenario": "three-factories", "set": [*settings, "stop.target_accuracy=0.9"], "protocols": protocols}


def race(cli, settings, protocols, folder):
    return compare(cli, {**comparison(settings, protocols), "seeds": SEEDS}, folder)


def tuned_settings(cli, network, folder):
    """Returns the fastest values of all protocols as overrides."""
    rows = best_points(cli, comparison(network, PROTOCOLS), folder, len(TUNING_SEEDS))
    return [f"protocol_overrides.{row['protocol']}.{key.split('.')[1]}={json.dumps(value)}"
            for row in rows for key, value in values_of(row).items() if key != "protocol.id"]


def best_settings(cli, fixed, earlier, folder):
    """Returns the `fixed` settings and, for each protocol, the better of its `earlier` and its newly tuned overrides."""
    candidates = {"earlier": [setting for setting in earlier if setting not in fixed],
                  "tuned": tuned_settings(cli, fixed, folder / "search")}
    ranks = {}
    for name, overrides in candidates.items():
        result = compare(cli, {**comparison(fixed + overrides, PROTOCOLS), "seeds": TUNING_SEEDS}, folder / name)
        ranks |= {(row["protocol"], name): rank(row) for row in result["variants"]}
    settings = list(fixed)
    for protocol in PROTOCOLS:
        better = "tuned" if ranks[protocol, "tuned"] < ranks[protocol, "earlier"] else "earlier"
        settings += [setting for setting in candidates[better] if setting.startswith(f"protocol_overrides.{protocol}.")]
    return settings


def measure(cli, settings, folder):
    """Each rival meets gossip in a comparison of its own, because a verdict speaks only of the leader."""
    variants, times, against = {}, {}, {}
    for rival in RIVALS:
        result = race(cli, settings, [GOSSIP, rival], folder / rival)
        variants |= {row["protocol"]: row for row in result["variants"]}
        with (folder / rival / "runs.csv").open(encoding="utf-8-sig") as file:
            times |= {(row["protocol"], int(row["seed"])): float(row["time_to_target_s"] or "inf") for row in csv.DictReader(file)}
        against[rival] = {"winner": next((row["protocol"] for row in result["variants"] if row["variant"] == result["best"]), ""),
                          "won": sum(times[GOSSIP, seed] < times[rival, seed] for seed in SEEDS),
                          "lost": sum(times[GOSSIP, seed] > times[rival, seed] for seed in SEEDS)}
    variants[VARIANT] = race(cli, settings, [VARIANT], folder / VARIANT)["variants"][0]

    def distance_from_means(seed):
        return sum(abs(times[each, seed] - variants[each]["time_to_target_s"]) for each in (GOSSIP, "allreduce"))

    return {"set": settings, "races": len(SEEDS), "typical_seed": min(SEEDS, key=distance_from_means), "against": against,
            "protocols": {name: {"reached": row["reached"], "waited_share": round(row["waited_share"], 3),
                                 "margin_s": round(row["time_to_target_s_high"] - row["time_to_target_s"], 3),
                                 "times_to_accuracy": [[round(value, 3) for value in pair] for pair in row["times_to_accuracy"]]}
                          for name, row in variants.items()}}


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("out", metavar="OUT", type=Path, help="the folder for the comparisons")
    parser.add_argument("--cli", default="build/release/bin/gossiplab-cli")
    arguments = parser.parse_args()
    races = {}
    for name, network in NETWORKS.items():
        earlier = json.loads(RACES.read_text())[name]["set"]
        settings = best_settings(arguments.cli, network + TIMEOUTS, earlier, arguments.out / f"{name}-tuning")
        races[name] = measure(arguments.cli, settings, arguments.out / name)
    # Each curve stays on one line.
    RACES.write_text(re.sub(r"(?<=[\[\d\]])(,?)\n {10,}", r"\1", json.dumps(races, indent=2)) + "\n")


if __name__ == "__main__":
    main()
