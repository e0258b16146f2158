#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs three protocols through dropouts, both simulated and over real TCP, for resources/docs/results/forecast.md. This is not a test.

The simulation draws the dropouts of one site from the seed. The switch of lan.py then drops that PC's packets at the same times.
Results that OUT already holds are only read. One seed takes about five minutes.
"""
import argparse
import json
import statistics
import time
from pathlib import Path
from typing import Any

import forecast
import lan

Scenario = dict[str, Any]
Dropouts = list[tuple[float, float]]

PROTOCOLS = ["gosgd", "allreduce", "local-sgd"]
SECONDS = 40
SITE = "C"
# The mean length of a dropout, and their share of the time. Short ones end before the PCs give each other up.
LENGTHS = {"short": (0.6, 0.25), "long": (4.0, 0.3)}
TASK: Scenario = {
    **forecast.DIGITS,
    "dataset": {"id": "digits", "partition": {"kind": "groups", "classes": {"A": [0, 1, 2, 3], "B": [4, 5, 6], SITE: [7, 8, 9]}}},
    "workers": {"count": 3, "step_ms": 100, "groups": {"A": [0], "B": [1], SITE: [2]}},
    "network": {"latency_ms": 10, "bandwidth_mbps": 100, "packet_loss": 0},
    "stop": {"seconds": SECONDS}}


def simulate(length: str, settings: list[str], folder: Path) -> tuple[Scenario, Dropouts]:
    """Returns the summary of the simulated run, and the beginning and the length of each of its dropouts."""
    mean_s, share = LENGTHS[length]
    faults = [f"network.dropout_s={mean_s}", f"sites.{SITE}.dropouts={share}"]
    summary = forecast.simulated_run(TASK, settings + faults, folder)
    dropouts = [(float(row["time_s"]), json.loads(row["detail"])["for_s"])
                for row in lan.rows(folder / "events.csv") if row["kind"] == "dropout"]
    return summary, dropouts


def unplug(switch: Any, dropouts: Dropouts) -> None:
    """Drops the packets between the site and the other training PCs. The leader goes on watching all of them."""
    began = time.monotonic()
    cable = {ends for ends in switch.cable("W2") if "L" not in ends}
    for at_s, for_s in dropouts:
        time.sleep(max(0.0, began + at_s - time.monotonic()))
        switch.cuts = cable
        time.sleep(max(0.0, began + min(at_s + for_s, SECONDS) - time.monotonic()))
        switch.cuts = set()


def figures(summary: Scenario, folder: Path) -> dict[str, float]:
    """The accuracy is the mean over the second half of the run, because a single evaluation depends on the last dropout."""
    late = [float(row["test_accuracy"]) for row in lan.rows(folder / "metrics.csv")
            if row["test_accuracy"] and float(row["time_s"]) > SECONDS / 2]
    return {"steps_per_s": summary["final"]["steps"] / summary["final"]["time_s"], "accuracy": statistics.mean(late)}


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("out", metavar="OUT", type=Path, help="the folder for the results")
    parser.add_argument("--seeds", type=int, nargs="+", default=[101, 102, 103])
    parser.add_argument("--latency", type=float, default=TASK["network"]["latency_ms"], help="of all links, in ms")
    arguments = parser.parse_args()
    TASK["network"]["latency_ms"] = arguments.latency
    lan.enter_own_network()
    if not lan.HAS_NAMESPACES:
        raise SystemExit("This needs the right to make network namespaces.")
    arguments.out.mkdir(parents=True, exist_ok=True)
    cases = {f"{length}-{protocol}-{seed}": (length, [f"protocol.id={protocol}", f"seed={seed}"])
             for seed in arguments.seeds for length in LENGTHS for protocol in PROTOCOLS}
    simulated = {name: simulate(*case, arguments.out / name) for name, case in cases.items()}

    file = arguments.out / "real.json"
    real = json.loads(file.read_text()) if file.exists() else {}
    missing = [name for name in cases if name not in real]
    with forecast.linked_cluster(TASK) as cluster:
        for name in missing:
            forecast.begin_run(cluster, TASK, cases[name][1], name)
            unplug(cluster.switch, simulated[name][1])
            real[name] = figures(cluster.result(300), cluster.run)
            file.write_text(json.dumps(real, indent=1))
            time.sleep(3)  # The PCs find each other again if the run has ended in a dropout.

    print("| Dropouts | Protocol | Steps/s, forecast | real | Error of each seed | Accuracy, forecast | real |\n|---|---|--:|--:|--:|--:|--:|")
    for length in LENGTHS:
        for protocol in PROTOCOLS:
            names = [f"{length}-{protocol}-{seed}" for seed in arguments.seeds]
            sides = [{name: figures(simulated[name][0], arguments.out / name) for name in names}, {name: real[name] for name in names}]
            errors = ", ".join(f"{100 * (sides[0][name]['steps_per_s'] / real[name]['steps_per_s'] - 1):+.0f} %" for name in names)
            cells = [length, forecast.NAMES[protocol], *(f"{forecast.mean(side, 'steps_per_s'):.1f}" for side in sides), errors,
                     *(f"{100 * forecast.mean(side, 'accuracy'):.0f} %" for side in sides)]
            print("| " + " | ".join(cells) + " |")


if __name__ == "__main__":
    main()
