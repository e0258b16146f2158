#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs five protocols both simulated and over real TCP, for resources/docs/results/forecast.md. This is not a test.

The real PCs are processes in network namespaces, on the switch of lan.py. Results that OUT already holds are only read.
The three conditions take about 25 minutes on an idle computer, and the chart needs Matplotlib.
"""
import argparse
import contextlib
import json
import math
import statistics
import subprocess
import time
from pathlib import Path

import lan

REAL_SEEDS = [101, 102, 103]
FORECAST_SEEDS = "101-110"
NAMES = {"gosgd": "GoSGD", "update-gossip": "Update gossip", "local-sgd": "Local SGD", "allreduce": "All-reduce", "easgd": "EASGD"}

LENET = {"dataset": {"id": "fashion-mnist", "train_limit": 8000, "test_limit": 500},
         "training": {"batch": 16, "learning_rate": 0.03, "momentum": 0.9},
         "workers": {"count": 4, "step_ms": 100},
         "protocol_overrides": {"gosgd": {"probability": 0.2}, "update-gossip": {"density": 0.035},
                                "local-sgd": {"tau": 10},
                                "allreduce": {"learning_rate": 0.05}, "easgd": {"tau": 10, "alpha": 0.2}},
         "evaluation": {"every_s": 1, "samples": 200, "goal": 0.6}}
DIGITS = {"dataset": {"id": "digits", "partition": {"kind": "groups", "classes": {"A": [0, 1, 2, 3, 4], "B": [5, 6, 7, 8, 9]}}},
          "model": {"layers": [{"kind": "linear", "units": 32}, {"kind": "relu"}, {"kind": "linear", "units": 10}]},
          "training": {"batch": 8, "learning_rate": 0.2, "momentum": 0},
          "workers": {"count": 4, "step_ms": 100, "groups": {"A": [0, 1], "B": [2, 3]}},
          "protocol_overrides": {"gosgd": {"probability": 0.5}, "update-gossip": {"density": 0.11},
                                 "local-sgd": {"learning_rate": 0.4, "tau": 10},
                                 "allreduce": {"learning_rate": 0.4}, "easgd": {"tau": 5, "alpha": 0.2}},
          "evaluation": {"every_s": 1, "goal": 0.8}}


def make_condition(title, task, seconds, latency_ms, packet_loss):
    network = {"latency_ms": latency_ms, "bandwidth_mbps": 100, "packet_loss": packet_loss}
    return {"title": title, "scenario": {**task, "network": network, "stop": {"seconds": seconds}}}


CONDITIONS = {"lan": make_condition("LAN", LENET, 20, 0.5, 0),
              "lossy": make_condition("20 ms, 1 % loss", LENET, 30, 20, 0.01),
              "distant": make_condition("150 ms, 3 % loss, small model", DIGITS, 30, 150, 0.03)}


def card_rates(cluster, training, seconds):
    """Counts until shortly before the run's end, because the final averaging is no part of its traffic. Returns MB/s."""
    before, began = cluster.switch.carried.copy(), time.monotonic()
    lan.until(lambda: time.monotonic() - began > seconds - 0.5 or cluster.processes["L"].poll() is not None, "the end", seconds)
    carried, elapsed = cluster.switch.carried.copy() - before, time.monotonic() - began
    return {"cards_mb_per_s": sum(size for ends, size in carried.items() if set(ends) <= set(training)) / elapsed / 1e6}


def hosts_of(scenario):
    return {f"W{worker}": [worker] for worker in range(scenario["workers"]["count"])}


@contextlib.contextmanager
def linked_cluster(scenario):
    """Yields a PC for each worker and one for a server, on links like those of `scenario` but without loss, and a leader.

    The leader only observes, over perfect links, so that its evaluations neither lag nor compete with the training.
    """
    network = scenario["network"]
    with lan.Cluster(["L", *hosts_of(scenario), "S"], lines=True) as cluster:
        switch = cluster.switch
        switch.observers = {"L"}
        switch.delay, switch.mbps = network["latency_ms"] / 1000, network["bandwidth_mbps"]
        for pc in cluster.names:
            switch.ip(pc, "route replace 10.9.0.0/24 dev lan0 congctl cubic")  # Some kernels default to BBR.
        # The members link up beforehand, because the leader refuses a run if that takes them long.
        cluster.invite("averaging", pcs=len(cluster.names) + 1)
        for pc in cluster.names[1:]:
            cluster.join(pc)
        for pc in cluster.names[1:]:
            cluster.says(pc, "Joined")
        time.sleep(2 + 40 * switch.delay)
        cluster.kill("L")
        yield cluster


def begin_run(cluster, scenario, settings, out):
    """Returns the PCs that train, as soon as they have begun."""
    hosts = hosts_of(scenario) | ({"S": ["server"]} if "protocol.id=easgd" in settings else {})
    cluster.mark()
    cluster.invite(scenario, *settings, f"nodes.hosts={json.dumps(hosts)}", out=out)
    for pc in hosts_of(scenario):
        cluster.says(pc, "Run began")
    return hosts


def real_runs(scenario, runs):
    """Yields the summary of `scenario` for each list of settings in `runs`, over real TCP on links like those of the scenario.

    It adds the rate that the network cards have counted between the PCs that train.
    """
    with linked_cluster(scenario) as cluster:
        for number, settings in enumerate(runs):
            training = begin_run(cluster, scenario, settings, f"run{number}")
            cluster.switch.loss = scenario["network"]["packet_loss"]
            cards = card_rates(cluster, training, scenario["stop"]["seconds"])
            yield {**cluster.result(300), "cards": cards}
            cluster.switch.loss = 0
            time.sleep(30 * cluster.switch.delay)


def simulated_run(scenario, settings, folder):
    """Returns the summary of `scenario` with `settings` on the simulated clock. A run that `folder` already holds is only read."""
    if not folder.exists():
        file = folder.with_suffix(".scenario.json")
        file.write_text(json.dumps({"schema_version": 2, **scenario, "clock": "simulated"}))
        subprocess.run([lan.PROGRAM, "run", file, "--out", folder, "--quiet", *(f"--set={each}" for each in settings)],
                       check=True, stdout=subprocess.DEVNULL)
    return json.loads((folder / "summary.json").read_text())


def rates(steps, sent_bytes, seconds, time_to_target):
    return {"steps_per_s": steps / seconds, "mb_per_s": sent_bytes / seconds / 1e6, "time_to_target_s": time_to_target}


def measure(condition, file):
    """Returns the rates of each real run by protocol and seed, and keeps them in `file`."""
    measured = json.loads(file.read_text()) if file.exists() else {}
    missing = [(protocol, seed) for seed in REAL_SEEDS for protocol in NAMES if str(seed) not in measured.get(protocol, {})]
    if not missing:
        return measured
    runs = [[f"protocol.id={protocol}", f"seed={seed}"] for protocol, seed in missing]
    for summary, (protocol, seed) in zip(real_runs(condition["scenario"], runs), missing):
        final = summary["final"]
        measured.setdefault(protocol, {})[str(seed)] = {
            **rates(final["steps"], final["bytes_sent"], final["time_s"], summary.get("time_to_target_s")), **summary["cards"]}
        file.write_text(json.dumps(measured, indent=1))
    return measured


def forecast(condition, folder):
    """Returns the rates of each simulated run by protocol and seed, and the protocol that the verdict names."""
    file = folder.with_suffix(".scenario.json")
    file.write_text(json.dumps({"schema_version": 1, **condition["scenario"]}))
    command = [lan.PROGRAM, "compare", file, "--protocols", ",".join(NAMES), "--seeds", FORECAST_SEEDS, "--out", folder,
               "--resume", "--json", "--quiet"]
    result = json.loads(subprocess.run(command, check=True, stdout=subprocess.PIPE).stdout)
    simulated = {}
    for row in lan.rows(folder / "runs.csv"):
        summary = json.loads((folder / "runs" / row["run"] / "summary.json").read_text())
        final, heartbeats = summary["final"], summary["monitoring_bytes"]
        # A run's traffic leaves out the heartbeats, but the network cards count them.
        simulated.setdefault(row["protocol"], {})[row["seed"]] = {
            **rates(final["steps"], final["bytes_sent"] + heartbeats, final["time_s"], summary.get("time_to_target_s")),
            "heartbeats_mb_per_s": heartbeats / final["time_s"] / 1e6}
    return simulated, next((row["protocol"] for row in result["variants"] if row["variant"] == result["best"]), None)


def mean(runs, key):
    return statistics.mean(run[key] for run in runs.values())


def mean_time(runs, limit):
    """A run that misses the target counts with the time limit, as in `compare`."""
    return statistics.mean(run["time_to_target_s"] or limit for run in runs.values())


def time_text(runs, limit):
    reached = sum(run["time_to_target_s"] is not None for run in runs.values())
    if reached == 0:
        return "–"
    return ("≥ " if reached < len(runs) else "") + f"{mean_time(runs, limit):.1f}"


def print_table(condition, simulated, measured, winner):
    limit = condition["scenario"]["stop"]["seconds"]
    print(f"\n| {condition['title']} | Steps/s, forecast | real | Cards, kB/s | forecast | report | Seconds to target, forecast | real |")
    print("|---|" + "--:|" * 7)
    for protocol, name in NAMES.items():
        expected, real = simulated[protocol], measured[protocol]
        cards, reported = mean(real, "cards_mb_per_s"), mean(real, "mb_per_s") + mean(expected, "heartbeats_mb_per_s")
        cells = [name, f"{mean(expected, 'steps_per_s'):.3g}", f"{mean(real, 'steps_per_s'):.3g}", f"{1e3 * cards:,.0f}",
                 *(f"{100 * (rate / cards - 1):+.0f} %" for rate in (mean(expected, "mb_per_s"), reported)),
                 time_text(expected, limit), time_text(real, limit)]
        print("| " + " | ".join(cells) + " |")
    fastest = min(NAMES, key=lambda protocol: mean_time(measured[protocol], limit))
    print(f"\nThe forecast's winner: {NAMES.get(winner, 'none')}. The fastest over real TCP: {NAMES[fastest]}.")


def draw(results, path):
    import matplotlib.pyplot as plt
    from matplotlib.lines import Line2D
    from matplotlib.ticker import FormatStrFormatter, LogLocator, NullFormatter
    colors = dict(zip(NAMES, ["#0b6bcb", "#7b3fa0", "#0f7a63", "#c85f0a", "#666666"]))
    shapes = dict(zip(CONDITIONS, "os^"))
    figure, panels = plt.subplots(1, 3, figsize=(12, 4.6))
    titles = {"steps_per_s": "Steps per second", "mb_per_s": "Traffic [MB/s]", "time_to_target_s": "Time to the target [s]"}
    for panel, (key, title) in zip(panels, titles.items()):
        values = []
        for name, (simulated, measured) in results.items():
            for protocol in NAMES:
                limit = CONDITIONS[name]["scenario"]["stop"]["seconds"]
                real_key = "cards_mb_per_s" if key == "mb_per_s" else key
                point = [mean_time(runs, limit) if key == "time_to_target_s" else mean(runs, column)
                         for runs, column in ((measured[protocol], real_key), (simulated[protocol], key))]
                panel.plot(*point, shapes[name], color=colors[protocol], markersize=8, markerfacecolor="none", markeredgewidth=1.8)
                values += point
        ends = [min(values) / 1.5, max(values) * 1.5]
        panel.fill_between(ends, [0.75 * end for end in ends], [1.25 * end for end in ends], color="#eeeeee", zorder=0)
        panel.plot(ends, ends, color="#999999", linewidth=0.8, zorder=1)
        panel.set(title=title, xlabel="Measured over real TCP", ylabel="Forecast", xscale="log", yscale="log", xlim=ends, ylim=ends)
        for axis in panel.xaxis, panel.yaxis:
            axis.set_major_locator(LogLocator(subs=[1] if math.log10(ends[1] / ends[0]) > 2 else [1, 2, 5]))
            axis.set_major_formatter(FormatStrFormatter("%g"))
            axis.set_minor_formatter(NullFormatter())
    keys = [Line2D([], [], color=colors[protocol], linewidth=4, label=name) for protocol, name in NAMES.items()]
    keys += [Line2D([], [], color="black", marker=shapes[name], markerfacecolor="none", linestyle="", label=CONDITIONS[name]["title"])
             for name in results]
    keys.append(Line2D([], [], color="#eeeeee", linewidth=10, label="Within 25 %"))
    figure.legend(handles=keys, loc="lower center", ncol=5, frameon=False)
    figure.tight_layout(rect=(0, 0.1, 1, 1))
    figure.savefig(path, dpi=90)


def check_advice(folder):
    """Runs the two fastest recommendations of the search in `folder` over real TCP, with its seeds and on its links."""
    result = json.loads(subprocess.run([lan.PROGRAM, "compare", folder, "--json"], check=True, stdout=subprocess.PIPE).stdout)
    scenario = json.loads((folder / "scenario.json").read_text())
    seeds = json.loads((folder / "experiment.json").read_text())["seeds"]
    print("| | Seconds to target, forecast | real | kB to target, forecast | real |\n|---|--:|--:|--:|--:|")
    for row in sorted(result["variants"], key=lambda row: row["time_to_target_s"] or math.inf)[:2]:
        settings = row["settings"] + ([f"protocol.collective={row['collective']}"] if row["collective"] else [])
        runs = list(real_runs(scenario, [[*settings, f"seed={seed}"] for seed in seeds]))
        seconds = statistics.mean(run["time_to_target_s"] or run["final"]["time_s"] for run in runs)
        sent_bytes = statistics.mean(run["bytes_to_target"] or run["final"]["bytes_sent"] for run in runs)
        print(f"| {', '.join(settings)} | {row['time_to_target_s']:.1f} | {seconds:.1f} | "
              f"{row['bytes_to_target'] / 1e3:.0f} | {sent_bytes / 1e3:.0f} |", flush=True)


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("out", metavar="OUT", type=Path, help="the folder for the results and the chart")
    parser.add_argument("--only", choices=CONDITIONS, help="measures one condition, and draws no chart")
    parser.add_argument("--advice", action="store_true", help="checks the finished search that OUT holds instead")
    arguments = parser.parse_args()
    lan.enter_own_network()
    if not lan.HAS_NAMESPACES:
        raise SystemExit("This needs the right to make network namespaces.")
    if arguments.advice:
        check_advice(arguments.out)
        return
    arguments.out.mkdir(parents=True, exist_ok=True)
    results = {}
    for name in [arguments.only] if arguments.only else CONDITIONS:
        measured = measure(CONDITIONS[name], arguments.out / f"{name}.real.json")
        simulated, winner = forecast(CONDITIONS[name], arguments.out / name)
        print_table(CONDITIONS[name], simulated, measured, winner)
        results[name] = simulated, measured
    if not arguments.only:
        draw(results, arguments.out / "forecast.png")


if __name__ == "__main__":
    main()
