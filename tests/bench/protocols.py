#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Prints the tables of results/which-protocol.md, and draws its figure into OUT. The figure needs Matplotlib.

Comparisons that OUT already holds are resumed or only read. All statistics are those of `gossiplab-cli compare`.
"""

import argparse
import json
import subprocess
from pathlib import Path

NAMES = {"gosgd": "GoSGD", "gosgd-rr": "Round-robin GoSGD", "update-gossip": "Update gossip", "allreduce": "All-reduce",
         "local-sgd": "Local SGD", "diloco": "DiLoCo", "sparse-broadcast": "Sparse broadcast",
         "easgd": "EASGD", "downpour": "Downpour"}

EQUAL_TIME = ["stop.epochs=0", "stop.seconds=3.3", "training.nesterov=true", "dataset.test_limit=2000",
              "dataset.split.validation_share=0.02", "evaluation.every_s=5", "evaluation.samples=10", "evaluation.goal=0",
              "protocol_overrides=" + json.dumps({"allreduce": {"learning_rate": 0.2}, "sparse-broadcast": {"learning_rate": 0.2},
                                                  "local-sgd": {"learning_rate": 0.2, "tau": 6}})]
WAN = ["network.latency_ms=30", "network.bandwidth_mbps=100"]
STRAGGLER = ["workers.speed=[0.25,1,1,1,1,1,1,1]"]
IID = ['dataset.partition={"kind":"iid"}']
# Sparse broadcast does better if it waits for a cut to end.
TIMEOUTS = [f"protocol_overrides.{name}.timeout_s=0.15" for name in ("allreduce", "local-sgd")]
# Each condition has its settings, the density of sparse broadcast and the parameters of Local SGD. These keep the traffic
# below 55 MB. A tau that is not given is tuned.
SHARDED = {"collective": "sharded"}
CONDITIONS = {
    "non-IID, fast network": ([], 0.05, {**SHARDED, "tau": 5}),
    "non-IID, 30 ms": (WAN, 0.15, {**SHARDED, "tau": 6}),
    "non-IID, 100 ms": ([*WAN, "network.latency_ms=100"], 0.3, {"collective": "direct", "tau": 9}),
    "non-IID, straggler": (STRAGGLER, 0.2, {**SHARDED, "tau": 2}),
    "non-IID, 30 ms, 30 % loss": ([*WAN, "network.loss=0.3"], 0.3, SHARDED),
    "non-IID, 30 ms, cut in two for 1 s": ([*WAN, 'faults=[{"at_s":1,"for_s":1,"kind":"partition","groups":[[0,1,2,3]]}]',
                                            *TIMEOUTS], 0.15, {**SHARDED, "tau": 6}),
    "IID, 30 ms": (WAN + IID, 0.15, SHARDED),
    "IID, straggler": (STRAGGLER + IID, 0.2, {**SHARDED, "tau": 2}),
}


def compare(cli, source, folder):
    command = [cli, "compare", source, "--out", folder, "--resume", "--json", "--quiet"]
    return json.loads(subprocess.run(command, check=True, stdout=subprocess.PIPE).stdout)["variants"]


def print_table(rows, cell, rank):
    """Prints one line per condition, with the variant of the lowest rank in bold."""
    first = next(iter(rows.values()))
    print("\n| | " + " | ".join(NAMES[variant["protocol"]] for variant in first) + " |\n|---|" + "--:|" * len(first))
    for condition, variants in rows.items():
        best = min(map(rank, variants))
        print(f"| {condition} | " + " | ".join(f"**{cell(a)}**" if rank(a) == best else cell(a) for a in variants) + " |")


def seconds(variant):
    return round(variant["time_to_target_s"] or float("inf"), 2)


def to_target(variant, text):
    return "–" if variant["reached"] == 0 else ("≥ " if variant["reached"] < variant["runs"] else "") + text()


def draw(rows, path):
    import matplotlib.pyplot as plt
    figure, panels = plt.subplots(1, 2, figsize=(12, 3.6), sharey=True, layout="constrained")
    latencies, skews = ["1 ms", "30 ms", "100 ms"], ["IID", "non-IID"]
    for panel, suffix, title in zip(panels, ["", ", straggler"], ["Equal workers", "One worker at a quarter of the speed"]):
        panel.set(title=title, xlabel="Latency", xlim=(-0.5, 2.5), ylim=(-0.5, 1.5), frame_on=False)
        panel.set_xticks(range(3), latencies)
        panel.set_yticks(range(2), skews)
        for x, latency in enumerate(latencies):
            for y, skew in enumerate(skews):
                best, *others = sorted(rows[f"{skew}, {latency}{suffix}"], key=seconds)
                is_gossip = "gos" in best["protocol"]
                rival = next(variant for variant in others if ("gos" in variant["protocol"]) != is_gossip)
                color = "#e4e4e4" if seconds(rival) < 1.2 * seconds(best) else "#bcd9f5" if is_gossip else "#f8d3a8"
                panel.add_patch(plt.Rectangle((x - 0.49, y - 0.48), 0.98, 0.96, color=color))
                for variant, offset, style in (best, 0.17, {"weight": "bold", "size": 11}), (rival, -0.23, {"size": 9}):
                    text = NAMES[variant["protocol"]] + "\n" + to_target(variant, lambda: f"{seconds(variant):.2f} s")
                    panel.text(x, y + offset, text, ha="center", va="center", **style)
    figure.savefig(path, dpi=90)


def time_to_target(cli, out):
    rows = {}
    for variant in compare(cli, "which-protocol", out / "which"):
        straggler = "" if variant["workers.speed"] == 1 else ", straggler"
        rows.setdefault(f"{variant['variant'].split(',')[0]}, {variant['network.latency_ms']} ms{straggler}", []).append(variant)
    print_table(rows, lambda a: to_target(a, lambda: f"{seconds(a):.2f} ± {a['time_to_target_s_high'] - seconds(a):.2f}"), seconds)
    print_table(rows, lambda a: to_target(a, lambda: f"{a['bytes_to_target'] / 1e6:.0f}") + f" ({100 * a['waited_share']:.0f} %)",
                lambda a: a["bytes_to_target"] or float("inf"))
    draw(rows, out / "which-protocol.png")


def accuracy_at_equal_time(cli, out):
    rows = {}
    for number, (condition, (settings, density, local)) in enumerate(CONDITIONS.items()):
        protocols = {"update-gossip": {"density": 0.035}, "gosgd-rr": {"probability": 0.32}, "allreduce": {},
                     "local-sgd": local, "sparse-broadcast": {"density": density}}
        variants = [{"set": {f"protocol.{key}": value for key, value in {"id": name, **own}.items()}} for name, own in protocols.items()]
        file = out / f"equal-time-{number}.json"
        file.write_text(json.dumps({"scenario": "uneven-data", "set": EQUAL_TIME + settings, "variants": variants, "tune": True}))
        rows[condition] = compare(cli, file, file.with_suffix(""))
    print_table(rows, lambda a: f"{100 * a['score']:.1f} ({a['bytes_sent'] / 1e6:.0f})", lambda a: -a["score"])


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("out", metavar="OUT", type=Path, help="the folder for the comparisons")
    parser.add_argument("--cli", default="build/release/bin/gossiplab-cli")
    arguments = parser.parse_args()
    arguments.out.mkdir(parents=True, exist_ok=True)
    time_to_target(arguments.cli, arguments.out)
    accuracy_at_equal_time(arguments.cli, arguments.out)


if __name__ == "__main__":
    main()
