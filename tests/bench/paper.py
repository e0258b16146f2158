#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Prints the CIFAR-10 tables of results/paper.md, and draws their figure into OUT. The figure needs Matplotlib.

Comparisons that OUT already holds are resumed or only read. The settings that win the tuning are those of the bundled
comparison paper-cifar-10, which then runs.
"""

import argparse
import collections
import csv
import json
import statistics
from pathlib import Path

from tuned import compare

COMPARISON = json.loads((Path(__file__).parents[2] / "resources/comparisons/paper-cifar-10.json").read_text())
RATE, AVERAGE, COUPLING = "training.learning_rate", "training.running_average", "protocol.alpha"
SHORT_RUN = ["stop.epochs=4", "dataset.split.validation_share=0.04", "dataset.test_limit=100", "evaluation.every_s=3600"]
COLORS = ["#0b6bcb", "#666666", "#0f7a63", "#c85f0a", "#b0b0b0"]
LEVELS = [0.65]


def rows_of(file):
    with open(file, encoding="utf-8-sig") as lines:
        return list(csv.DictReader(lines))


def tune(cli, data, variant, folder):
    """Changes one setting at a time for as long as that raises the validation accuracy, and prints all trials."""
    scores = {}

    def score(settings):
        name = " ".join(f"{key.split('.')[1]}={value}" for key, value in settings.items())
        if name not in scores:
            comparison = {"scenario": COMPARISON["scenario"], "set": [*COMPARISON["set"], data, *SHORT_RUN], "seeds": [9001],
                          "equal": "epochs", "variants": [{"set": {**variant["set"], **settings}}]}
            compare(cli, comparison, folder / name)
            scores[name] = float(rows_of(folder / name / "runs.csv")[0]["validation_score"] or 0)
        return scores[name]

    best = {RATE: 0.1, AVERAGE: True, **({COUPLING: 0.5} if COUPLING in variant["set"] else {})}
    for key in [key for key in (RATE, COUPLING) if key in best]:
        for factor in 2, 0.5:
            while (key == RATE or factor * best[key] < 1) and score(moved := {**best, key: factor * best[key]}) > score(best):
                best = moved
    best = max(best, {**best, AVERAGE: False}, key=score)
    print(variant["name"], best, {name: round(100 * value, 1) for name, value in scores.items()}, flush=True)


def mean_curves(folder):
    """Returns, for each variant, the means over the seeds of each column of curves.csv at each of its evaluations."""
    by_run = collections.defaultdict(lambda: collections.defaultdict(list))
    for row in rows_of(folder / "curves.csv"):
        if row["test_accuracy"] and row["repeats_scores"] == "0":
            by_run[row["variant"]][row["seed"]].append(row)
    columns = "time_s", "bytes_sent", "test_accuracy", "averaged_model_accuracy"
    # The last row of a run is its final test, and belongs in the table.
    return {name: {column: [statistics.mean(float(row[column] or "nan") for row in moment)
                            for moment in zip(*(rows[:-1] for rows in runs.values()))] for column in columns}
            for name, runs in by_run.items()}


def print_table(result, curves):
    def percent(variant, key):
        return f"{100 * variant[key]:.1f} %" if variant[key] is not None else ""

    def cost_of(level, curve):
        at = next((i for i, accuracy in enumerate(curve["test_accuracy"]) if accuracy >= level), None)
        return "–" if at is None else f"{curve['time_s'][at]:.0f} s, {curve['bytes_sent'][at] / 1e9:.2f} GB"

    print("\n| | own models | their mean | time | traffic | idle time | " + " | ".join(f"to {100 * level:.0f} %" for level in LEVELS) + " |")
    print("|---|" + "--:|" * (5 + len(LEVELS)))
    for variant in result["variants"]:
        cells = [variant["variant"], percent(variant, "score"), percent(variant, "averaged_score"), f"{variant['time_s']:.0f} s",
                 f"{variant['bytes_sent'] / 1e9:.1f} GB", f"{100 * variant['waited_share']:.0f} %",
                 *(cost_of(level, curves[variant["variant"]]) for level in LEVELS)]
        print("| " + " | ".join(cells) + " |")


def draw(curves, path):
    import matplotlib.pyplot as plt
    figure, panels = plt.subplots(2, 2, figsize=(10, 7), sharey=True, sharex="col", layout="constrained")
    for row, (column, title) in zip(panels, {"test_accuracy": "The workers' own models", "averaged_model_accuracy": "Their mean"}.items()):
        for (name, curve), color in zip(curves.items(), COLORS):
            accuracy = [100 * value for value in curve[column]]
            row[0].plot(curve["time_s"], accuracy, color=color, label=name)
            if curve["bytes_sent"][-1] > 0:
                row[1].plot([value / 1e9 for value in curve["bytes_sent"][1:]], accuracy[1:], color=color)
        for panel in row:
            panel.set(title=title, ylim=(35, 82))
            panel.grid(color="#eeeeee")
        row[0].set(ylabel="Test accuracy [%]")
    panels[1][0].set(xlabel="Simulated time [s]")
    panels[1][1].set(xlabel="Traffic [GB]", xscale="log")
    panels[0][0].legend(loc="lower right", frameon=False)
    figure.savefig(path, dpi=90)


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("data", metavar="DATA", help="the folder cifar-10-batches-bin")
    parser.add_argument("out", metavar="OUT", type=Path, help="the folder for the comparisons")
    parser.add_argument("--tune", action="store_true", help="tunes the protocols on short runs instead")
    parser.add_argument("--seeds", type=int, nargs="+", default=COMPARISON["seeds"])
    parser.add_argument("--cli", default="build/release/bin/gossiplab-cli")
    arguments = parser.parse_args()
    data = f"dataset.path={arguments.data}"
    if arguments.tune:
        for variant in COMPARISON["variants"]:
            tune(arguments.cli, data, variant, arguments.out / "tuning" / variant["set"]["protocol.id"])
        return
    folder = arguments.out / "result"
    result = compare(arguments.cli, {**COMPARISON, "set": [*COMPARISON["set"], data], "seeds": arguments.seeds}, folder)
    curves = mean_curves(folder)
    print_table(result, curves)
    draw(curves, arguments.out / "paper-cifar-10.png")


if __name__ == "__main__":
    main()
