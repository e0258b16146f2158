# SPDX-License-Identifier: GPL-3.0-or-later
"""Measures the speed of several PCs, and how soon they notice an outage. Not a test; needs an idle computer for two minutes."""
import json
import time

import lan
from lan import Cluster, until

LENET = {"workers": {"count": 4, "step_ms": 30}, "dataset": {"train_limit": 8000}, "stop": {"seconds": 12},
         "evaluation": {"every_s": 600, "samples": 100}}


def rates(summary):
    final = summary["final"]
    return f"{final['steps'] / final['time_s']:.1f} | {final['bytes_sent'] / final['time_s'] / 1e6:.2f}"


def on_pcs(c, name, scenario, *settings):
    c.start(scenario, *settings, out=name)
    return c.result()


def in_one_process(c, *settings):
    return json.loads(c.call("A", "run", "scenario.json", "--json", "--threads=2", *(f"--set={each}" for each in settings)))


def speed():
    print("| two workers, unpaced | steps/s | MB/s |")
    with Cluster("AB") as c:
        for turn in range(3):
            print("| two processes |", rates(on_pcs(c, f"turn{turn}", {**LENET, "workers": {"count": 2}})), "|")
            print("| one process |", rates(in_one_process(c)), "|", flush=True)


def noticing():
    with Cluster("AB", lines=True) as c:
        c.start({"workload": "averaging", "workers": {"count": 2, "step_ms": 10}, "stop": {"seconds": 600}})
        c.alive("A", 2)
        acts = {"cut": lambda: c.switch.cuts.add(("B", "A")), "healed": c.switch.cuts.clear, "killed": lambda: c.kill("B"), "restarted": lambda: c.join("B", code="")}
        for _ in range(5):
            for what, act in acts.items():
                known, began = len(c.table("A", "events")), time.monotonic()
                act()
                until(lambda: len(c.table("A", "events")) > known, what)
                print(f"{what} {time.monotonic() - began:.2f} s", end=", ", flush=True)
                time.sleep(1.1)
            print()


lan.enter_own_network()
speed()
if lan.HAS_NAMESPACES:
    noticing()
else:
    print("Lines were not measured: no right to make network namespaces")
