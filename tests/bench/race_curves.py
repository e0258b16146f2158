# SPDX-License-Identifier: GPL-3.0-or-later
"""Draws the races of one scenario: race_curves.py PICTURE.svg RACE_FOLDER...

A panel for each race, a colour for each protocol, a line for each seed: accuracy over virtual time.
"""
import csv
import json
import pathlib
import sys

import matplotlib

matplotlib.use("svg")
matplotlib.rcParams.update({"svg.hashsalt": "gossiplab", "font.size": 9, "axes.spines.top": False, "axes.spines.right": False})
from matplotlib import pyplot  # noqa: E402  the backend comes first


def lines_of(folder):
    """By (protocol, seed), in the order of the race: times and accuracies."""
    lines = {}
    with open(folder / "curves.csv", encoding="utf-8") as file:
        for row in csv.DictReader(file):
            if row["accuracy"]:
                times, accuracies = lines.setdefault((row["protocol"], row["seed"]), ([], []))
                times.append(float(row["time_s"]))
                accuracies.append(100 * float(row["accuracy"]))
    return lines


def draw(panel, folder):
    lines = lines_of(folder)
    protocols = list(dict.fromkeys(protocol for protocol, _ in lines))
    colours = pyplot.get_cmap("tab10" if len(protocols) <= 10 else "tab20").colors
    for (protocol, _), (times, accuracies) in lines.items():
        place = protocols.index(protocol)
        known = protocol in panel.get_legend_handles_labels()[1]
        panel.plot(times, accuracies, color=colours[place % len(colours)], linestyle="-" if place < len(colours) else "--", linewidth=1,
                   label=None if known else protocol)
    panel.axhline(100 * json.loads((folder / "race.json").read_text())["goal"], color="grey", linewidth=0.8, linestyle=":")
    panel.set_title(folder.name, loc="left")
    panel.set_xlabel("virtual time [s]")
    panel.legend(frameon=False, loc="lower right", ncols=1 + len(protocols) // 6)


def main():
    picture, *folders = map(pathlib.Path, sys.argv[1:])
    figure, panels = pyplot.subplots(1, len(folders), sharey=True, squeeze=False, figsize=(max(7, 4 * len(folders)), 4), layout="constrained")
    for panel, folder in zip(panels[0], folders):
        draw(panel, folder)
    panels[0][0].set_ylabel("accuracy of the output model [%]")
    picture.parent.mkdir(exist_ok=True)
    figure.savefig(picture, metadata={"Date": None})


main()
