#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Measures the races that the guided demo shows, and writes resources/demo/races.json.

Each protocol is tuned by `compare --tune`, and then races with 20 other seeds. Comparisons that OUT already holds are resumed
or only read. The bundled file keeps the settings of an earlier, longer search, because they are faster for three of the four protocols.
"""

import argparse
import csv
import json
import re
from pathlib import Path

from tuned import SEEDS, best_points, compare, values_of

RACES = Path(__file__).resolve().parents[2] / "resources/demo/races.json"
NETWORKS = {"with_loss": ["network.latency_ms=150", "network.packet_loss=0.007", "stop.seconds=30"],
            "without_loss": ["network.latency_ms=150", "network.packet_loss=0", "stop.seconds=30"]}
SCENARIO = RACES.parents[1] / "scenarios/three-factories.json"
GOSSIP = json.loads(SCENARIO.read_text())["protocol"]["id"]
VARIANT = "update-gossip"
RIVALS = ["allreduce", "local-sgd"]
# The rivals always have a timeout, so that they survive a cut.
TIMEOUTS = [f"protocol_overrides.{rival}.timeout_s=4" for rival in RIVALS]


def comparison(settings, protocols):
    return {"scenario": "three-factories", "set": [*settings, "stop.target_accuracy=0.9"], "protocols": protocols}


def race(cli, settings, protocols, folder):
    return compare(cli, {**comparison(settings, protocols), "seeds": SEEDS}, folder)


def tuned_settings(cli, network, folder):
    """Returns the fastest values of all protocols as overrides."""
    rows = best_points(cli, comparison(network, [GOSSIP, *RIVALS, VARIANT]), folder)
    return [f"protocol_overrides.{row['protocol']}.{key.split('.')[1]}={json.dumps(value)}"
            for row in rows for key, value in values_of(row).items() if key != "protocol.id"]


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
    parser.add_argument("--keep-settings", action="store_true", help="race with the settings of races.json instead of tuning")
    arguments = parser.parse_args()
    races = {}
    for name, network in NETWORKS.items():
        if arguments.keep_settings:
            settings = json.loads(RACES.read_text())[name]["set"]
        else:
            fixed = network + TIMEOUTS
            settings = fixed + tuned_settings(arguments.cli, fixed, arguments.out / f"{name}-tuning")
        races[name] = measure(arguments.cli, settings, arguments.out / name)
    # Each curve stays on one line.
    RACES.write_text(re.sub(r"(?<=[\[\d\]])(,?)\n {10,}", r"\1", json.dumps(races, indent=2)) + "\n")


if __name__ == "__main__":
    main()
