#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Compares eight protocols on the eight general scenarios and prints the tables of results/protocols.md.

Comparisons that OUT already holds are resumed or only read. All statistics are those of `gossiplab-cli race`.
"""
import argparse
import json
import subprocess

SCENARIOS = ["healthy-cluster", "slow-network", "straggler", "lossy-network", "cut-in-two",
             "uneven-data", "many-workers"]
PROTOCOLS = ["gosgd", "gosgd-rr", "ad-psgd", "divshare", "local-sgd", "diloco", "allreduce", "easgd"]
# Every protocol gets the same options, and a grid of learning rates around the same value.
SETTINGS = ["training.learning_rate=0.1", "training.clip_norm=2", 'training.schedule={"kind": "wsd", "decay_share": 0.3}',
            "network.compression=int8", "evaluation.samples=1000"]


def race(cli, scenario, folder):
    command = [cli, "race", scenario, "--protocols", ",".join(PROTOCOLS), "--seeds", "1-3", "--tune", "--out", folder,
               "--resume", "--json", "--quiet"]
    for setting in SETTINGS:
        command += ["--set", setting]
    return json.loads(subprocess.run(command, check=True, stdout=subprocess.PIPE).stdout)


def cell(standing, column, scale, decimals):
    """Returns the mean and half the width of its interval, or how many seeds have a value if some lack one."""
    stats = standing[column]
    seeds = stats["seeds"] if stats else 0
    if seeds < standing["runs"]:
        return f"({seeds} of {standing['runs']})"
    half = (stats["interval"]["high"] - stats["interval"]["low"]) / 2
    return f"{stats['mean'] * scale:.{decimals}f} ± {half * scale:.{decimals}f}"


def print_table(title, races, text_of):
    print(f"## {title}\n")
    print("| scenario | " + " | ".join(PROTOCOLS) + " |")
    print("|---|" + "--:|" * len(PROTOCOLS))
    for scenario, result in races.items():
        print(f"| {scenario} | " + " | ".join(text_of(result, standing) for standing in result["standings"]) + " |")
    print()


def ranked(ranking, column, scale, decimals):
    """Returns a cell formatter that puts the best mean in bold."""

    def text_of(result, standing):
        text = cell(standing, column, scale, decimals)
        return f"**{text}**" if result[ranking]["order"][:1] == [standing["protocol"]] and "±" in text else text

    return text_of


def print_leads(races):
    print("## Who is fastest, by how much and at what traffic\n")
    print("| scenario | fastest | s | MB | next | its MB | lead in s (95 % CI) | significantly faster than |")
    print("|---|---|--:|--:|---|--:|--:|---|")
    for scenario, result in races.items():
        standings = {standing["protocol"]: standing for standing in result["standings"]}
        ranking = result["time"]
        first, second = ranking["order"][:2]
        lead = ranking["leads"][second]
        beaten = [protocol for protocol in ranking["leads"] if protocol not in ranking["level_with_the_first"]]
        megabytes = [f"{standings[protocol]['bytes_to_target']['mean'] / 1e6:.0f}" for protocol in (first, second)]
        print(f"| {scenario} | {first} | {standings[first]['time_to_target_s']['mean']:.2f} | {megabytes[0]} | {second} "
              f"| {megabytes[1]} | {lead['mean']:.2f} ({lead['interval']['low']:.2f} to {lead['interval']['high']:.2f}) "
              f"| {', '.join(beaten) or 'none'} |")
    print()


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("out", metavar="OUT", help="the folder for the comparisons")
    parser.add_argument("--cli", default="build/release/bin/gossiplab-cli")
    arguments = parser.parse_args()
    races = {scenario: race(arguments.cli, scenario, f"{arguments.out}/{scenario}") for scenario in SCENARIOS}
    print_leads(races)
    print_table("Seconds to the target", races, ranked("time", "time_to_target_s", 1, 2))
    print_table("Megabytes to the target", races, ranked("traffic", "bytes_to_target", 1e-6, 0))
    print_table("Final accuracy in percent", races, ranked("quality", "accuracy", 100, 1))
    print_table("Chosen learning rates", races,
                lambda _, standing: str(standing["settings"].get("training.learning_rate", 0.1)))


if __name__ == "__main__":
    main()
