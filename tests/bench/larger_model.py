#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks network.model_mb against a model that really is 100 times as large, and measures its cost. Prints Markdown."""

import argparse
import csv
import json
import resource
import statistics
import subprocess
import tempfile
from pathlib import Path

PROTOCOLS = ["gosgd", "update-gossip", "local-sgd", "allreduce", "easgd"]
NETWORKS = {"100 Mbit/s, 5 ms": [],
            "10 Mbit/s, 20 ms, 1 % loss": ["network.bandwidth_mbps=10", "network.latency_ms=20", "network.packet_loss=0.01"]}
# The playground's model has 1,218 parameters, and this one has 121,794.
HIDDEN = [{"kind": "linear", "units": 346, "init": "he"}, {"kind": "relu"}]
LARGE = "model.layers=" + json.dumps([*HIDDEN, *HIDDEN, {"kind": "linear", "units": 2}])
LARGE_MB = 4e-6 * 121794
LEARNING_RATE = "training.learning_rate=0.1"  # The playground's own is tuned for the small model.


def execute(cli, arguments, settings):
    """Runs a command on the playground, and returns its CPU seconds and the rows of its tables by their names."""
    options = [word for setting in [LEARNING_RATE, *settings] for word in ("--set", setting)]
    with tempfile.TemporaryDirectory() as parent:
        folder = Path(parent) / "out"
        before = resource.getrusage(resource.RUSAGE_CHILDREN)
        subprocess.run([cli, arguments[0], "playground", *arguments[1:], *options, "--threads", "1", "-q", "-o", folder],
                       check=True, stdout=subprocess.DEVNULL)
        after = resource.getrusage(resource.RUSAGE_CHILDREN)
        tables = {path.stem: list(csv.DictReader(path.read_text(encoding="utf-8-sig").splitlines()))
                  for path in folder.glob("*.csv")}
        return after.ru_utime + after.ru_stime - before.ru_utime - before.ru_stime, tables


def delivered_bytes_per_s(end):
    """In a short run, many of the bytes that count as sent are still queued at the end."""
    delivered_share = int(end["messages_delivered"]) / int(end["messages_sent"])
    return delivered_share * int(end["bytes_sent"]) / float(end["time_s"])


def print_check(cli):
    print("| Network | Protocol | Idle time, real | forecast | Traffic in MB/s, real | forecast |\n|---|---|--:|--:|--:|--:|")
    command = ["compare", "--protocols", ",".join(PROTOCOLS), "--seeds", "1,2", "--equal", "epochs"]
    rarely = ["stop.seconds=0", "stop.steps=6000", "recording.every_s=3600", "evaluation.every_s=3600"]
    for name, network in NETWORKS.items():
        _, real = execute(cli, command, [*network, LARGE, *rarely])
        ends = {row["run"]: row for row in real["curves"]}
        _, charged = execute(cli, command, [*network, f"network.model_mb={LARGE_MB}"])
        for forecast in charged["comparison"]:
            own = [run for run in real["runs"] if run["protocol"] == forecast["protocol"]]
            idle = statistics.mean(float(run["waited_share"]) for run in own)
            traffic = statistics.mean(delivered_bytes_per_s(ends[run["run"]]) for run in own)
            print(f"| {name} | {forecast['variant']} | {100 * idle:.1f} % | {100 * float(forecast['waited_share']):.1f} % "
                  f"| {traffic / 1e6:.2f} | {float(forecast['bytes_per_s']) / 1e6:.2f} |")


def print_cost(cli):
    print("\n| CPU seconds | real size | 4,000 MB |\n|---|--:|--:|")
    steps = ["stop.seconds=0", "stop.steps=12000", "clock=simulated"]
    commands = {"Comparison of the five protocols": (["compare", "--protocols", ",".join(PROTOCOLS), "--seeds", "1,2", "--equal", "epochs"], []),
                "Single run of GoSGD": (["run"], []),
                "Single run of all-reduce": (["run"], ["protocol.id=allreduce"])}
    for name, (command, settings) in commands.items():
        seconds = [execute(cli, command, [*steps, *settings, f"network.model_mb={size}"])[0] for size in (0, 4000)]
        print(f"| {name} | {seconds[0]:.1f} | {seconds[1]:.1f} |")


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--cli", default="build/release/bin/gossiplab-cli")
    program = parser.parse_args().cli
    print_check(program)
    print_cost(program)
