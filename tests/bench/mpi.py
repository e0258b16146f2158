# SPDX-License-Identifier: GPL-3.0-or-later
"""Measures the cost of a push over MPI and the speed-up from one rank to two. Usage: mpi.py [GOSSIPLAB-CLI]"""
import json
import pathlib
import resource
import statistics
import subprocess
import sys
import tempfile

PROGRAM = sys.argv[1] if len(sys.argv) > 1 else "build/release/bin/gossiplab-cli"
REPEATS = 3
PROBABILITY = 0.1
COMMON = {"schema_version": 1, "clock": "live", "stop": {"seconds": 8}, "evaluation": {"every_s": 4}}
PUSHES = {**COMMON, "workload": "averaging", "workload_options": {"dimension": 62500}, "workers": {"count": 2, "step_ms": 5}}  # 250 kB each
TRAINING = {**COMMON, "dataset": {"id": "digits"}, "model": {"id": "small-cnn"}, "workers": {"count": 2, "step_ms": 0}}


def run(ranks, scenario, probability, path="vader"):
    """Returns the last row of a run with one training thread per rank, and the CPU seconds of all ranks."""
    with tempfile.TemporaryDirectory() as folder:
        file = pathlib.Path(folder, "scenario.json")
        file.write_text(json.dumps({**scenario, "protocol": {"id": "gosgd", "probability": probability}}))
        before = resource.getrusage(resource.RUSAGE_CHILDREN)
        out = subprocess.check_output(
            ["mpirun", "--allow-run-as-root", "--oversubscribe", "--bind-to", "none", "--mca", "pml", "ob1",
             "--mca", "btl", f"self,{path}", "--mca", "btl_tcp_if_include", "lo", "-n", str(ranks),
             PROGRAM, "run", file, "-o", f"{folder}/out", "--threads=1", "--json", "--quiet"], stdin=subprocess.DEVNULL)
        after = resource.getrusage(resource.RUSAGE_CHILDREN)
    return json.loads(out)["final"], after.ru_utime + after.ru_stime - before.ru_utime - before.ru_stime


def push_ms(ranks, path):
    """Returns the CPU time that one push adds at the sender and the receiver together, including the mixing."""
    (busy, busy_s), (_, idle_s) = run(ranks, PUSHES, 1, path), run(ranks, PUSHES, 0, path)
    return 1e3 * (busy_s - idle_s) / busy["messages_delivered"]


def steps_per_s(ranks):
    final, _ = run(ranks, TRAINING, PROBABILITY)
    return final["steps"] / final["time_s"]


def median(measure, *arguments):
    return statistics.median(measure(*arguments) for _ in range(REPEATS))


print(f"Medians of {REPEATS} runs.\n\n| Path of a 250 kB push | CPU ms |\n|---|--:|")
costs = {"within one rank": median(push_ms, 1, "vader"), "MPI, shared memory": median(push_ms, 2, "vader"),
         "MPI, TCP": median(push_ms, 2, "tcp")}
for name, cost in costs.items():
    print(f"| {name} | {cost:.2f} |")

one, two = median(steps_per_s, 1), median(steps_per_s, 2)
print(f"\nOne rank takes {one:.0f} steps/s and two take {two:.0f}: a speed-up of {two / one:.2f}.")

step_ms = 1e3 / one
efficiency = step_ms / (step_ms + PROBABILITY * costs["MPI, TCP"])
print(f"\n**Calculation, not measured.** A gossip step costs the same on any number of nodes: {step_ms:.2f} ms plus "
      f"{PROBABILITY} pushes over TCP. With one worker on each of 64 nodes and a 250 kB model, that gives at most "
      f"{64 * efficiency:.0f} times the steps per second of one. This ignores status messages, the evaluation on rank 0 "
      "and the limits of the network, and it says nothing about the accuracy per step.")
