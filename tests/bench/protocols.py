#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Prints the tables of results/which-protocol.md, and draws its figure into OUT. The figure needs Matplotlib.

Comparisons that OUT already holds are resumed or only read. Each row of a table is one comparison, with its own verdict.
"""

import argparse
import json
from pathlib import Path

from tuned import TUNED_COLUMNS, compare, tune_and_compare

NEVER_WAITS = {"gosgd", "gosgd-rr", "update-gossip"}
NEVER_WAITS_COLOR, WAITS_COLOR, NO_WINNER_COLOR = "#bcd9f5", "#f8d3a8", "#e9e9e9"

SCENARIO = json.loads(Path(__file__).with_name("which-protocol.json").read_text())
PROTOCOLS = ["gosgd", "update-gossip", "allreduce", "local-sgd", "diloco", "sparse-broadcast", "easgd", "downpour"]
DATA = {"IID": ["evaluation.every_s=0.05", "stop.seconds=5"],
        "non-IID": ["evaluation.every_s=0.1", 'dataset.partition={"kind":"dirichlet","alpha":0.1}']}
SITUATIONS = {"1 ms": ["network.latency_ms=1"],
              "1 ms, straggler": ["network.latency_ms=1", "workers.speed=[0.25,1,1,1,1,1,1,1]"],
              "100 ms": ["network.latency_ms=100"],
              "30 ms, 1 % packet loss": ["network.latency_ms=30", "network.packet_loss=0.01"]}


def winner(result):
    """Returns the variant that the verdict names, or None."""
    return next((variant for variant in result["variants"] if variant["variant"] == result["best"]), None)


def print_table(rows, cell, marks_winner=False):
    names = [variant["variant"] for variant in next(iter(rows.values()))["variants"]]
    print("\n| | " + " | ".join(names) + " |\n|---|" + "--:|" * len(names))
    for condition, result in rows.items():
        cells = (f"**{cell(variant)}**" if marks_winner and variant is winner(result) else cell(variant)
                 for variant in result["variants"])
        print(f"| {condition} | " + " | ".join(cells) + " |")


def seconds(variant):
    return variant["time_to_target_s"] or float("inf")


def to_target(variant, text):
    return "–" if variant["reached"] == 0 else ("≥ " if variant["reached"] < variant["runs"] else "") + text()


def judge_camps(cli, result, folder):
    """A tie within the faster camp would hide the other camp's loss, so its leader then meets the other camp alone."""
    first, second, *_ = sorted(result["variants"], key=seconds)
    never_waits = first["protocol"] in NEVER_WAITS
    if result["best"] is not None or (second["protocol"] in NEVER_WAITS) != never_waits:
        return result
    variants = [variant for variant in result["comparison"]["variants"]
                if variant["name"] == first["variant"] or (variant["set"]["protocol.id"] in NEVER_WAITS) != never_waits]
    return {**result, "best": compare(cli, {**result["comparison"], "variants": variants}, folder / "camps")["best"]}


def tuned_settings(variant):
    return " / ".join(f"{variant[key]:g}" for key in TUNED_COLUMNS if variant[key] is not None)


def draw_cell(panel, x, y, result):
    """Names the fastest protocol of each camp. Only the winner of the verdict is bold and gives the cell its color."""
    from matplotlib.patches import Rectangle
    best = winner(result)
    color = NO_WINNER_COLOR if best is None else NEVER_WAITS_COLOR if best["protocol"] in NEVER_WAITS else WAITS_COLOR
    panel.add_patch(Rectangle((x - 0.49, y - 0.48), 0.98, 0.96, color=color))
    for never_waits, offset in (True, 0.2), (False, -0.22):
        fastest = min((variant for variant in result["variants"] if (variant["protocol"] in NEVER_WAITS) == never_waits), key=seconds)
        text = fastest["variant"] + "\n" + to_target(fastest, lambda: f"{seconds(fastest):.2f} s")
        panel.text(x, y + offset, text, ha="center", va="center", size=10, weight="bold" if fastest is best else "normal")


def draw(rows, path):
    import matplotlib.pyplot as plt
    from matplotlib.patches import Patch
    figure, panel = plt.subplots(figsize=(10, 4), layout="constrained")
    panel.set(title="Time to 75 %", xlim=(-0.5, len(SITUATIONS) - 0.5), ylim=(-0.5, len(DATA) - 0.5), frame_on=False)
    panel.set_xticks(range(len(SITUATIONS)), list(SITUATIONS))
    panel.set_yticks(range(len(DATA)), list(DATA))
    for x, situation in enumerate(SITUATIONS):
        for y, data in enumerate(DATA):
            draw_cell(panel, x, y, rows[f"{data}, {situation}"])
    keys = {NEVER_WAITS_COLOR: "The winner never waits", WAITS_COLOR: "The winner waits", NO_WINNER_COLOR: "No clear winner"}
    panel.legend(handles=[Patch(color=color, label=label) for color, label in keys.items()], loc="upper center",
                 bbox_to_anchor=(0.5, -0.1), ncols=3, frameon=False)
    figure.savefig(path, dpi=90)


def time_to_target(cli, out):
    rows = {}
    for data, skew in DATA.items():
        for situation, settings in SITUATIONS.items():
            folder = out / f"time-to-target-{len(rows)}"
            result = tune_and_compare(cli, SCENARIO, [*skew, *settings], PROTOCOLS, folder)
            rows[f"{data}, {situation}"] = judge_camps(cli, result, folder)
    print_table(rows, lambda a: to_target(a, lambda: f"{seconds(a):.2f} ± {a['time_to_target_s_high'] - seconds(a):.2f}"), True)
    print_table(rows, lambda a: to_target(a, lambda: f"{a['bytes_to_target'] / 1e6:.0f}") + f" ({100 * a['waited_share']:.0f} %)")
    print_table(rows, tuned_settings)
    draw(rows, out / "which-protocol.png")


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("out", metavar="OUT", type=Path, help="the folder for the comparisons")
    parser.add_argument("--cli", default="build/release/bin/gossiplab-cli")
    arguments = parser.parse_args()
    time_to_target(arguments.cli, arguments.out)


if __name__ == "__main__":
    main()
