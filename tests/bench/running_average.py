#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs protocols with and without the running average, for results/protocols.md.

Nothing is tuned. Comparisons that OUT already holds are resumed or only read.
"""

import argparse
from pathlib import Path

from tuned import SEEDS, compare

EIGHT_WORKERS = str(Path(__file__).resolve().with_name("running-average.json"))
NON_IID = 'dataset.partition={"kind": "dirichlet", "alpha": 0.1}'
TO_THE_END = ["stop.target_accuracy=0", "evaluation.goal=0.75", "dataset.split.validation_share=0",
              "dataset.test_limit=2000", "evaluation.every_s=0.25"]
LENET = ["workers.step_ms=10", "workers.step_jitter=0.1", "stop.seconds=5", "evaluation.every_s=0.5",
         "dataset.test_limit=2000"]
# All of these exchange once in 50 steps.
RARE = ["protocol_overrides.gosgd.probability=0.02", "protocol_overrides.easgd.tau=50",
        "protocol_overrides.local-sgd.tau=50"]

# Each case has a scenario, its settings and its protocols.
CASES = {
    "factories": ("lab-factories", [], ["gosgd", "gosgd-rr"]),
    "slow-pc": ("lab-slow-pc", [], ["gosgd", "allreduce"]),
    "unreliable-network": ("lab-unreliable-network", [], ["update-gossip", "local-sgd"]),
    "many-workers": ("lab-many-workers", [], ["gosgd", "easgd"]),
    "playground": ("playground", [], ["gosgd", "isolated"]),
    "full-speed": ("lab-full-speed", LENET, ["gosgd"]),
    "uneven-data": ("uneven-data", ["dataset.test_limit=2000"], ["gosgd", "gosgd-rr"]),
    "non-iid": (EIGHT_WORKERS, [*TO_THE_END, NON_IID], ["gosgd", "local-sgd", "allreduce"]),
    "iid": (EIGHT_WORKERS, [*TO_THE_END, *RARE], ["gosgd", "easgd", "local-sgd", "allreduce", "isolated"]),
}


def seconds(row):
    if row["time_to_target_s"] is None:
        return "never"
    bound = "" if row["reached"] == row["runs"] else "≥ "
    return f"{bound}{row['time_to_target_s']:.2f}"


def percent(share):
    return "" if share is None else f"{100 * share:.1f}"


def print_case(cli, name, seeds, folder):
    scenario, settings, protocols = CASES[name]
    variants = [{"set": {"protocol.id": protocol, "training.running_average": is_on}}
                for protocol in protocols for is_on in (False, True)]
    comparison = {"scenario": scenario, "set": ["clock=simulated", *settings], "variants": variants, "seeds": seeds}
    rows = compare(cli, comparison, folder / name)["variants"]
    for off, on in zip(rows[::2], rows[1::2]):
        cells = [name, f"`{off['protocol']}`", seconds(off), seconds(on), percent(off["score"]), percent(on["score"]),
                 percent(off["averaged_score"]), percent(on["averaged_score"])]
        print("| " + " | ".join(cells) + " |", flush=True)


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("out", metavar="OUT", type=Path, help="the folder for the comparisons")
    parser.add_argument("--cli", default="build/release/bin/gossiplab-cli")
    parser.add_argument("--cases", nargs="+", choices=CASES, default=list(CASES))
    parser.add_argument("--seeds", type=int, default=len(SEEDS), help="how many seeds to use")
    arguments = parser.parse_args()
    print("| case | protocol | s to target, off | on | final %, off | on | mean model, off | on |")
    print("|---|---|--:|--:|--:|--:|--:|--:|")
    for name in arguments.cases:
        print_case(arguments.cli, name, SEEDS[:arguments.seeds], arguments.out)


if __name__ == "__main__":
    main()
