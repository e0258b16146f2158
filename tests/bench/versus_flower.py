#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs the same FedAvg job in gossiplab-cli, in a plain PyTorch loop and in Flower's simulation, and prints a Markdown table.

Eight workers train LeNet-5 with plain SGD on equal IID shares of Fashion-MNIST, and average their models every 50 steps.
The final model is tested on all 10,000 test images. The plain loop uses one core and the others all. Each program is
measured from start to exit, with all of its processes. The programs' random draws differ, and so does their accuracy.
"""
import argparse
import json
import os
import pathlib
import statistics
import subprocess
import sys
import tempfile
import threading
import time

JOB = {"workers": 8, "batch": 32, "learning_rate": 0.05, "local_steps": 50}
SAMPLE_INTERVAL_S = 0.1
MAX_SHARE_FOR_MEMORY = 0.02  # Reading the memory of large processes is slow, and must not take their processor.
ENVIRONMENT = {**os.environ, "PYTHONPATH": str(pathlib.Path(__file__).resolve().parent),
               "FLWR_TELEMETRY_ENABLED": "0", "RAY_USAGE_STATS_ENABLED": "0"}


def read_process(pid, name):
    """Returns a file of /proc/PID, or an empty text if the process has ended."""
    try:
        return pathlib.Path(f"/proc/{pid}/{name}").read_text()
    except OSError:
        return ""


class ProcessTree:
    """Samples a process and its descendants. The system's own accounting would miss Ray's workers, for which no process waits."""

    def __init__(self, root):
        self.cpu_ticks = {root: 0}
        self.peak_kib = 0
        self.ended = threading.Event()

    def sample_cpu(self):
        for pid in sorted(int(name) for name in os.listdir("/proc") if name.isdigit()):
            if fields := read_process(pid, "stat").rpartition(")")[2].split():
                parent, user, system = int(fields[1]), int(fields[11]), int(fields[12])
                if pid in self.cpu_ticks or parent in self.cpu_ticks:
                    self.cpu_ticks[pid] = user + system

    def sample_memory(self):
        # The proportional set size counts a page that several processes share only once.
        lines = [line for pid in self.cpu_ticks for line in read_process(pid, "smaps_rollup").splitlines()]
        self.peak_kib = max(self.peak_kib, sum(int(line.split()[1]) for line in lines if line.startswith("Pss:")))

    def watch(self):
        memory_due = 0.0
        while not self.ended.wait(SAMPLE_INTERVAL_S):
            self.sample_cpu()
            if time.monotonic() >= memory_due:
                before = time.thread_time()
                self.sample_memory()
                memory_due = time.monotonic() + (time.thread_time() - before) / MAX_SHARE_FOR_MEMORY


def measure(command, folder):
    """Runs a command, and returns its wall time and CPU time in seconds and its peak memory in MiB."""
    log = folder / "log"
    start = time.monotonic()
    with log.open("w") as output, subprocess.Popen(command, stdout=output, stderr=output, env=ENVIRONMENT) as process:
        tree = ProcessTree(process.pid)
        watcher = threading.Thread(target=tree.watch, daemon=True)
        watcher.start()
        os.waitid(os.P_PID, process.pid, os.WEXITED | os.WNOWAIT)  # This keeps its final times readable.
        wall_s = time.monotonic() - start
        tree.ended.set()
        watcher.join()
        tree.sample_cpu()
    if process.returncode != 0:
        sys.exit(f"{log.read_text()[-4000:]}\n{command[0]} has failed.")
    return wall_s, sum(tree.cpu_ticks.values()) / os.sysconf("SC_CLK_TCK"), tree.peak_kib / 1024


def run_gossip_lab(arguments, rounds, folder):
    """Local SGD with equal shares is FedAvg. The program also tests each worker's model and writes its run folder."""
    scenario = folder / "scenario.json"
    scenario.write_text(json.dumps({
        "schema_version": 1,
        "dataset": {"id": "fashion-mnist", "path": str(arguments.data), "partition": {"kind": "iid"}},
        "model": {"id": "lenet5"},
        "training": {"batch": JOB["batch"], "learning_rate": JOB["learning_rate"], "clip_norm": 0},
        "workers": {"count": JOB["workers"], "step_ms": 1},
        "protocol": {"id": "local-sgd", "tau": JOB["local_steps"]},
        "clock": "simulated",
        "stop": {"epochs": 0, "steps": rounds * JOB["local_steps"] * JOB["workers"]},
        "evaluation": {"every_s": 3600}}))
    costs = measure([arguments.cli, "run", scenario, "--out", folder / "run", "--quiet"], folder)
    summary = json.loads((folder / "run/summary.json").read_text())
    version = subprocess.check_output([arguments.cli, "--version"], text=True).split()[1].rstrip(",")
    return f"Gossip Lab {version}", *costs, summary["evaluation"]["test_accuracy"]


def run_rival(function, arguments, rounds, folder):
    job = {**JOB, "rounds": rounds, "data": str(arguments.data), "result": str(folder / "result.json")}
    # As an imported module, unlike a script, the code keeps its loaded data between Flower's messages.
    costs = measure([arguments.python, "-c", f"import fedavg_rivals; fedavg_rivals.{function}({job!r})"], folder)
    result = json.loads((folder / "result.json").read_text())
    return result["name"], *costs, result["accuracy"]


def run_pytorch(arguments, rounds, folder):
    return run_rival("run_pytorch", arguments, rounds, folder)


def run_flower(arguments, rounds, folder):
    return run_rival("run_flower", arguments, rounds, folder)


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--python", default=sys.executable, help="a Python with torch and flwr[simulation]")
    parser.add_argument("--cli", default="build/release/bin/gossiplab-cli")
    parser.add_argument("--data", type=os.path.abspath, default="/usr/share/datasets/fashion-mnist")
    parser.add_argument("--rounds", type=int, nargs="+", default=[10, 100], help="the length of each job (default: 10 100)")
    parser.add_argument("--repeats", type=int, default=3, help="the table has the medians (default: 3)")
    arguments = parser.parse_args()

    print("| Rounds | Program | Wall time | CPU time | Peak memory | Accuracy |\n|--:|---|--:|--:|--:|--:|")
    for rounds in arguments.rounds:
        results = {run: [] for run in (run_gossip_lab, run_pytorch, run_flower)}
        for _ in range(arguments.repeats):  # The programs take turns, so that a busy minute affects them alike.
            for run, rows in results.items():
                with tempfile.TemporaryDirectory() as folder:
                    rows.append(run(arguments, rounds, pathlib.Path(folder)))
        for rows in results.values():
            names, *columns = zip(*rows)
            wall_s, cpu_s, memory_mib, accuracy = map(statistics.median, columns)
            print(f"| {rounds} | {names[0]} | {wall_s:.1f} s | {cpu_s:.1f} s | {memory_mib:,.0f} MiB | {100 * accuracy:.1f} % |", flush=True)


if __name__ == "__main__":
    main()
