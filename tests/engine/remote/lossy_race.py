#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Races update gossip and its best rival on lossy links over real TCP, for resources/docs/results/protocols.md. This is not a test.

Both have the settings of the guided demo's table, but there are four workers, which two cores can keep on time.
It takes about six minutes on an idle computer.
"""
import argparse
import json
import tempfile
from collections.abc import Iterable
from pathlib import Path
from typing import Any

import forecast
import lan

DEMO = Path(__file__).resolve().parents[3] / "resources/demo"
SECONDS = 50


def simulate(scenario: dict[str, Any], settings: list[str]) -> Any:
    with tempfile.TemporaryDirectory() as folder:
        return forecast.simulated_run(scenario, settings, Path(folder, "run"))


def times_text(summaries: Iterable[Any]) -> str:
    times = [summary.get("time_to_target_s") for summary in summaries]
    return ", ".join(f"{time:.0f}" if time else f"> {SECONDS}" for time in times)


def main() -> None:
    argparse.ArgumentParser(description=__doc__).parse_args()
    lan.enter_own_network()
    if not lan.HAS_NAMESPACES:
        raise SystemExit("This needs the right to make network namespaces.")
    sites = json.loads((DEMO / "eight-sites.json").read_text())
    scenario = {**{key: sites[key] for key in ("dataset", "model", "training")},
                "workers": {"count": 4, "step_ms": sites["workers"]["step_ms"]},
                "network": {"latency_ms": 30, "bandwidth_mbps": 1000, "packet_loss": 0.01},
                "evaluation": {**sites["evaluation"], "every_s": 1, "goal": sites["stop"]["target_accuracy"]},
                "stop": {"seconds": SECONDS}}
    row = json.loads((DEMO / "races.json").read_text())["rows"]["lossy-links"]
    print(f"| Seconds to the target, seeds {forecast.REAL_SEEDS} | Real | Simulated |\n|---|--:|--:|")
    for cell in row["gossip"], row["waiting"]:
        settings = [f"{key}={json.dumps(value)}" for key, value in cell["set"].items() if key.startswith(("protocol.", "training."))]
        runs = [[*settings, f"seed={seed}"] for seed in forecast.REAL_SEEDS]
        real = times_text(forecast.real_runs(scenario, runs))
        print(f"| {cell['protocol']} | {real} | {times_text(simulate(scenario, run) for run in runs)} |", flush=True)


if __name__ == "__main__":
    main()
