#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Prints the tables of results/protocols.md. The run with non-IID data also writes the demo's resources/demo/races.json.

Comparisons that OUT already holds are resumed or only read.
"""

import argparse
import csv
import json
from collections.abc import Callable
from pathlib import Path
from typing import Any

from tuned import NAMES, best_points, compare, values_of

DEMO = Path(__file__).resolve().parents[2] / "resources/demo"
SCENARIO = json.loads((DEMO / "eight-sites.json").read_text())
SEEDS = list(range(101, 111))
CAMPS = ["server", "waiting", "gossip"]
# Settings for non-IID data that the search does not find, by trouble. They race against each camp's best from the search.
HAND_TUNED = json.loads(Path(__file__).with_name("hand-tuned.json").read_text())
DATA: dict[str, list[str]] = {"non-iid": [], "iid": ["stop.target_accuracy=0.875", 'dataset.partition={"kind":"iid"}']}
# A search cannot be given a trouble, so this repeats their settings. race() checks them against the program's.
TROUBLES: dict[str, list[str]] = {
    "none": [],
    "lossy-links": ["network.latency_ms=30", "network.packet_loss=0.01"],
    "slow-pc": ["workers.speed=[0.25,1,1,1,1,1,1,1]"],
    "dropouts": ["network.dropouts=0.1", "network.dropout_s=1"]}


def tune(cli: str, settings: list[str], folder: Path) -> list[dict[str, Any]]:
    """Returns the fastest values of each protocol on the seeds 1 to 3, as the `set` of a variant."""
    task = {"scenario": SCENARIO, "set": [*settings, "dataset.split.validation_share=0.035"], "equal": "epochs"}
    variants = []
    for protocol in NAMES:
        [point] = best_points(cli, {**task, "protocols": [protocol]}, folder / protocol, seeds=3)
        # Slow protocols take a hundred times as long as fast ones, and each is timed to about 3 %.
        every_s = float(f"{(point['time_to_target_s'] or point['time_s']) / 30:.1g}")
        variants.append({**values_of(point), "evaluation.every_s": every_s, "recording.every_s": every_s})
    return variants


def race(cli: str, settings: list[str], trouble: str, variants: list[dict[str, Any]], folder: Path) -> Any:
    """Returns the result of one row for SEEDS, which tuning never saw. The target is now timed on the test data."""
    comparison = {"scenario": SCENARIO, "set": settings, "equal": "epochs", "seeds": SEEDS,
                  "variants": [{"trouble": trouble, "set": values} for values in variants]}
    result = compare(cli, comparison, folder)
    expected = values_of({"settings": TROUBLES[trouble]})
    assert all(expected.items() <= values_of(variant).items() for variant in result["variants"])
    return result


def typical_race(trouble: str, result: Any, cells: list[dict[str, Any]], folder: Path) -> list[str]:
    """Returns the settings with which the Lab races two `cells`, on the seed that comes closest to their means."""
    with (folder / "runs.csv").open(encoding="utf-8-sig") as file:
        runs = list(csv.DictReader(file))
    distances = dict.fromkeys(SEEDS, 0.0)
    settings = [*TROUBLES[trouble], f"protocol.id={cells[0]['protocol']}"]
    for cell in cells:
        for run in runs:
            if run["variant"] == result["variants"][cell["variant"]]["variant"]:
                distances[int(run["seed"])] += abs(float(run["time_to_target_s"] or "inf") - cell["time_to_target_s"])
        settings += [f"protocol_overrides.{cell['protocol']}.{key.split('.')[1]}={json.dumps(value)}"
                     for key, value in cell["set"].items() if key.startswith(("protocol.", "training.")) and key != "protocol.id"]
    return [*settings, f"seed={min(SEEDS, key=distances.__getitem__)}", "evaluation.every_s=0.25", "stop.steps=0", "stop.seconds=40"]


def demo_row(cli: str, trouble: str, variants: list[dict[str, Any]], folder: Path) -> dict[str, Any]:
    result = race(cli, [], trouble, variants, folder)
    cells = {camp: {**result["troubles"][0][camp], "set": variants[result["troubles"][0][camp]["variant"]]} for camp in CAMPS}
    rival = min(cells["waiting"], cells["server"], key=lambda cell: float(cell["time_to_target_s"]))
    row: dict[str, Any] = {"typical_race": typical_race(trouble, result, [cells["gossip"], rival], folder)}
    for camp, cell in cells.items():
        measured = result["variants"][cell.pop("variant")]
        row[camp] = {**cell, "margin_s": measured["time_to_target_s_high"] - measured["time_to_target_s"]}
    return row


def to_target(variant: Any, amount: Callable[[], str]) -> str:
    if variant["reached"] == 0:
        return "–"
    return amount() if variant["reached"] == variant["runs"] else f"≥ {amount()}"


def seconds_cell(variant: Any) -> str:
    if variant["reached"] == 0:
        return f"ends at {100 * variant['score']:.1f} %"
    mean, high = variant["time_to_target_s"], variant["time_to_target_s_high"]
    return f"{mean:.1f} ± {high - mean:.1f}" if variant["reached"] == variant["runs"] else f"≥ {mean:.0f} ({variant['reached']} of {variant['runs']})"


def traffic_cell(variant: Any) -> str:
    return to_target(variant, lambda: f"{variant['bytes_to_target'] / 1e6:.0f}") + f" ({100 * variant['waited_share']:.0f} %)"


def settings_cell(variant: Any) -> str:
    return ", ".join(f"{key.split('.')[1]} {value}" for key, value in values_of(variant).items()
                     if key.startswith(("protocol.", "training.")) and key != "protocol.id" and value is not True)


def print_table(results: dict[str, Any], cell: Callable[[Any], str]) -> None:
    print("\n| | " + " | ".join(results) + " |\n|---|" + "--:|" * len(results))
    for index, name in enumerate(NAMES.values()):
        print(f"| {name} | " + " | ".join(cell(result["variants"][index]) for result in results.values()) + " |")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("data", choices=DATA)
    parser.add_argument("out", metavar="OUT", type=Path, help="the folder for the comparisons")
    parser.add_argument("--cli", default="build/release/bin/gossiplab-cli")
    arguments = parser.parse_args()
    results, rows = {}, {}
    for trouble, settings in TROUBLES.items():
        folder = arguments.out / arguments.data / trouble
        variants = tune(arguments.cli, [*DATA[arguments.data], *settings], folder / "tuning")
        results[trouble] = race(arguments.cli, DATA[arguments.data], trouble, variants, folder / "result")
        if arguments.data == "non-iid":
            leaders = [variants[results[trouble]["troubles"][0][camp]["variant"]] for camp in CAMPS]
            rows[trouble] = demo_row(arguments.cli, trouble, leaders + HAND_TUNED[trouble], folder / "final")
    for cell in seconds_cell, traffic_cell, settings_cell:
        print_table(results, cell)
    if rows:
        (DEMO / "races.json").write_text(json.dumps({"seeds": len(SEEDS), "rows": rows}, indent=2) + "\n")


if __name__ == "__main__":
    main()
