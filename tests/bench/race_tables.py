# SPDX-License-Identifier: GPL-3.0-or-later
"""Prints results/races.md with the tables of race folders: race_tables.py FOLDER_OF_RACES OLD_RESULTS

Taken over from the old file: its introduction, sections whose race was not run, and in the others the paragraph that begins with "**Borne out",
which is a person's judgement.
"""
import json
import pathlib
import re
import sys

ORDER = ["healthy-cluster", "slow-network", "straggler", "lossy-network", "crash-and-rejoin", "server-crash", "cut-in-two", "uneven-data",
         "many-workers", "one-rotten-machine", "slow-lines-fragments", "modern-server", "traffic-cap", "paper-setting"]
OVERVIEW = "At a glance"
IN_OVERVIEW = ["healthy-cluster", "slow-network", "straggler", "lossy-network", "crash-and-rejoin", "cut-in-two", "uneven-data", "many-workers"]


def seconds(value):
    return f"{value:.0f}" if value >= 99.95 else f"{value:.1f}" if value >= 9.995 else f"{value:.2f}"


def size(value):
    for unit in ("B", "kB", "MB", "GB"):
        if value < 999.95:
            break
        value /= 1000.0
    else:
        unit = "TB"
    return f"{value:.0f} {unit}" if unit == "B" else f"{value:.1f} {unit}"


def percent(value):
    return f"{100 * value:.1f}"


def cell(spread, show):
    if spread is None:
        return "–"
    width = max(spread["maximum"] - spread["mean"], spread["mean"] - spread["minimum"])
    return show(spread["mean"]) if spread["seeds"] == 1 else f"{show(spread['mean'])} ± {show(width)}"


def time_cell(row):
    if row["reached"] == 0:
        return f"not reached (stopped at {seconds(row['time_s']['maximum'])})"
    some = f" ({row['reached']} of {row['runs']} seeds)" if row["reached"] < row["runs"] else ""
    return cell(row["time_to_target_s"], seconds) + some


def table(race):
    lines = [f"| protocol | {100 * race['goal']:.0f} % after [s] | traffic until then | messages until then | final accuracy [%] | worst worker [%] | "
             "consensus distance | waiting [% of time] | busiest line [% of time] | busiest machine |", "|---" + "|--:" * 9 + "|"]
    for row in race["standings"]:
        lines.append("| " + " | ".join([
            row["protocol"], time_cell(row), cell(row["bytes_to_target"], size), cell(row["messages_to_target"], lambda v: f"{v:.0f}"),
            cell(row["accuracy"], percent), cell(row["worker_accuracy_min"], percent), cell(row["consensus_distance"], lambda v: f"{v:.2f}"),
            cell(row["waited_share"], lambda v: f"{100 * v:.0f}"), cell(row["bottleneck_share"], lambda v: f"{100 * v:.0f}"),
            cell(row["busiest_node_bytes"], size)]) + " |")
    return "\n".join(lines)


def judgement(section):
    found = re.search(r"^\*\*Borne out.*?(?=\n\n|\Z)", section, flags=re.M | re.S)
    return found.group(0) if found else "**Borne out?** Not judged yet."


def section(scenario, name, folders, has_curves, old):
    lines = [f"## {name}", "", f"*{scenario['title']['en']}.* {scenario['description']['en']}", ""]
    if has_curves:
        lines += [f"![Accuracy over virtual time, a line for each seed](curves/{name}.svg)", ""]
    for folder in folders:
        race = json.loads((folder / "race.json").read_text())
        setting = rates(folder) if len(folders) > 1 else ""
        lines += [f"{setting}{race['conditions']}.", "", table(race), ""]
        lines += [f"> {sentence}" for sentence in race["sentences"]] + [""]
    lines += [judgement(old), ""]
    return "\n".join(lines)


def rates(folder):
    """How often who exchanges: gossip with a probability, its rivals every so many steps, which is a whole number."""
    scenario = json.loads((folder / "scenario.json").read_text())
    tau = scenario["protocol_overrides"]["easgd"]["tau"]
    return f"p = {scenario['protocol']['probability']}, the others exchange every {tau} steps (a rate of {1 / tau:.2g}): "


def overview(root, old):
    """Those who took part in all of these races: when they reached the goal, and what they paid on the first one."""
    races = [{row["protocol"]: row for row in json.loads((root / name / "race.json").read_text())["standings"]} for name in IN_OVERVIEW]
    field = [protocol for protocol in races[0] if all(protocol in race for race in races)]
    times = [{p: race[p]["time_to_target_s"]["mean"] for p in field if race[p]["reached"] == race[p]["runs"]} for race in races]
    lines = [f"## {OVERVIEW}", "", "Seconds to the goal, the soonest in bold; in brackets the final accuracy where a seed did not get there. "
             "Traffic to the goal and final accuracy are those of the healthy cluster.", "",
             "| protocol | " + " | ".join(f"[{name}](#{name})" for name in IN_OVERVIEW) + " | traffic | accuracy [%] |", "|---" + "|--:" * (len(races) + 2) + "|"]
    for p in field:
        cells = [f"({100 * race[p]['accuracy']['mean']:.0f} %)" if p not in time else
                 f"**{seconds(time[p])}**" if seconds(time[p]) == seconds(min(time.values())) else seconds(time[p]) for race, time in zip(races, times)]
        sent = races[0][p]["bytes_to_target"]
        paid = [size(sent["mean"]) if sent else "–", percent(races[0][p]["accuracy"]["mean"])]
        lines.append("| " + " | ".join([p] + cells + paid) + " |")
    return "\n".join(lines + ["", judgement(old), ""])


def main():
    root, file = pathlib.Path(sys.argv[1]), pathlib.Path(sys.argv[2])
    introduction, *sections = re.split(r"^## ", file.read_text(), flags=re.M)
    old = {text.split("\n", 1)[0].strip(): text.rstrip() for text in sections}
    races = sorted(path.parent for path in root.glob("*/race.json"))
    print(introduction.rstrip() + "\n")
    glance = old.pop(OVERVIEW, OVERVIEW)
    print(overview(root, glance) if all(root / name in races for name in IN_OVERVIEW) else f"## {glance}\n")
    for name in ORDER + [name for name in old if name not in ORDER]:
        folders = [path for path in races if path.name == name or re.fullmatch(re.escape(name) + r"-[0-9.]+", path.name)]
        if folders:
            scenario = json.loads((file.parent / f"{name}.json").read_text())
            has_curves = (file.parent / "curves" / f"{name}.svg").exists()   # drawn by race_curves.py
            print(section(scenario, name, folders, has_curves, old.get(name, "")))
        elif name in old:
            print(f"## {old[name]}\n")


main()
