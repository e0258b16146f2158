#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Prints results/protocols.md: accuracy against traffic for the five scenarios that differ most.

Comparisons that OUT already holds are resumed or only read. All statistics are those of `gossiplab-cli compare`.
"""

import argparse
import json
import subprocess

SCENARIOS = "healthy-cluster,uneven-data,slow-network,straggler,many-workers"
PROTOCOLS = "gosgd,gosgd-rr,local-sgd,easgd,sparse-broadcast,allreduce"
BUDGETS = "15MB,50MB,150MB"
# Only the final models count, so frequent evaluations would just take time.
SETTINGS = ["evaluation.every_s=5", "evaluation.goal=0"]


def compare(arguments, scenario):
    command = [arguments.cli, "compare", scenario, "--protocols", arguments.protocols, "--match-traffic",
               arguments.budgets, "--seeds", arguments.seeds, "--out", f"{arguments.out}/{scenario}", "--resume",
               "--json", "--quiet"]
    for setting in SETTINGS:
        command += ["--set", setting]
    return json.loads(subprocess.run(command, check=True, stdout=subprocess.PIPE).stdout)


def cell(arm):
    if arm["score"] is None:
        return "no score"
    interval = f" ({100 * arm['score_low']:.1f}–{100 * arm['score_high']:.1f})" if arm["score_low"] is not None else ""
    return f"{100 * arm['score']:.1f}{interval} at {arm['bytes_sent'] / 1e6:.0f} MB, {arm['time_s']:.1f} s"


def print_table(scenario, result, budgets):
    print(f"\n## {scenario}\n\n| protocol | " + " | ".join(budgets) + " | not matched |")
    print("|---|" + "--:|" * (len(budgets) + 1))
    for protocol in dict.fromkeys(arm["protocol"] for arm in result["arms"]):
        arms = [arm for arm in result["arms"] if arm["protocol"] == protocol]
        cells = [cell(arm) for arm in arms]
        cells = cells + [""] if arms[0]["traffic_budget"] else [""] * len(budgets) + cells
        print(f"| {protocol} | " + " | ".join(cells) + " |")
    print("\n" + " ".join([result["verdict"]] + [arm["warnings"] for arm in result["arms"] if arm["warnings"]]))


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("out", metavar="OUT", help="the folder for the comparisons")
    parser.add_argument("--cli", default="build/release/bin/gossiplab-cli")
    parser.add_argument("--scenarios", default=SCENARIOS)
    parser.add_argument("--protocols", default=PROTOCOLS)
    parser.add_argument("--budgets", default=BUDGETS)
    parser.add_argument("--seeds", default="1-3")
    arguments = parser.parse_args()
    print("# Accuracy against traffic\n")
    print(f"Made by `tests/bench/protocols.py` with the seeds {arguments.seeds}. Each cell has the accuracy of the\n"
          "workers' own models in percent, its 95 % confidence interval, and the traffic and simulated time of a\n"
          "run. Each protocol's exchange rate was set for the budget of its column. Learning rates are those of the\n"
          "scenario. A run ends after the scenario's epochs, or after 15 s, so protocols that wait pay mostly in time.")
    for scenario in arguments.scenarios.split(","):
        print_table(scenario, compare(arguments, scenario), arguments.budgets.split(","))


if __name__ == "__main__":
    main()
