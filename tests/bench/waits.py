# SPDX-License-Identifier: GPL-3.0-or-later
"""Times what users wait for, at a usual size and at ten times that, beside the obvious peer. Prints a table for
resources/docs/results/speed.md. Needs the packages of tests/support/requirements.txt, openpyxl and scikit-learn.

    waits.py CLI FOLDER [--window PROGRAM] [--only WORD] [--brief]

FOLDER keeps the generated inputs between calls. PROGRAM is waits_in_window, which needs a display. A time covers the
whole process, and that of a peer only its work, without starting Python. Ctrl-C is the worst of three moments.
"""
import argparse
import os
import pathlib
import shutil
import signal
import subprocess
import sys
import time
from collections.abc import Callable
from dataclasses import dataclass

import numpy as np
import pandas as pd
from PIL import Image
from sklearn.linear_model import LogisticRegression

Path = pathlib.Path


def measurements(rows: int, columns: int) -> pd.DataFrame:
    """Returns parts from three sites, whose first two measurements tell most of the defects."""
    random = np.random.default_rng(rows + columns)
    is_bad = random.random(rows) < 0.15
    values = random.normal(50, 3, (rows, columns)) + 5 * np.outer(is_bad, np.arange(columns) < 2)
    table = pd.DataFrame(values.round(3), columns=[f"m{i}" for i in range(columns)])
    return table.assign(site=random.choice(["Osaka", "Nagoya", "Kobe"], rows), result=np.where(is_bad, "NG", "OK"))


def made(name: str, write: Callable[[str], object]) -> str:
    if not Path(name).exists():
        write(name)
    return name


def table(rows: int, columns: int = 20) -> str:
    return made(f"{rows}x{columns}.csv", lambda name: measurements(rows, columns).to_csv(name, index=False))


def workbook(rows: int) -> str:
    return made(f"{rows}.xlsx", lambda name: measurements(rows, 20).to_excel(name, index=False))


def images(count: int, height: int, width: int, ending: str) -> str:
    def write(name: str) -> None:
        random = np.random.default_rng(count)
        for i in range(count):
            coarse = Image.fromarray(random.integers(90, 160, (32, 32), dtype=np.uint8)).resize((width, height))
            pixels = np.asarray(coarse) + random.integers(0, 8, (height, width), dtype=np.uint8)
            pixels[height // 3:height // 2, width // 3:width // 2] -= 60 * (i % 4 == 0)
            folder = Path(name, "NG" if i % 4 == 0 else "OK")
            folder.mkdir(parents=True, exist_ok=True)
            Image.fromarray(pixels).convert("RGB" if ending == "jpg" else "L").save(folder / f"{i:05}.{ending}")

    return made(f"{count}-{ending}", write)


def homework(students: int) -> str:
    def write(name: str) -> None:
        Path(name).mkdir()
        for i in range(students):
            Path(name, f"student{i}.lua").write_text(
                f"function after_step()\n  if step % {40 + i} == 0 then send((id + 1) % workers, x) end\nend\n"
                "function on_receive(j, x_j)\n  x = x_j\nend\n")

    return made(f"class-{students}", write)


def result_of(command: str, data: str, *options: str) -> str:
    """Returns the folder of a study or a run that the program under test has made."""
    return made(f"results/{command}-{data}", lambda name: subprocess.run(
        [ARGUMENTS.cli, command, data, "-o", name, "-q", *options], check=True, capture_output=True))


def table_model() -> str:
    return made("results/table.onnx", lambda name: subprocess.run(
        [ARGUMENTS.cli, "export", result_of("study", table(2000)), name, "--site", "Kobe"], check=True, capture_output=True))


def image_model() -> str:
    scenario = made("images.json", lambda name: Path(name).write_text(
        f'{{"dataset": {{"path": "{images(1000, 64, 64, "png")}"}}, "model": {{"id": "compact-cnn"}}, "stop": {{"steps": 40}}}}'))
    return result_of("run", scenario) + "/model.onnx"


def decode_with_pillow(folder: str) -> None:
    for file in Path(folder).glob("*/*"):
        np.asarray(Image.open(file))


def fit_thirty_regressions(file: str) -> None:
    """A study trains about as many models: five folds and all data, for three sites and together."""
    rows = pd.read_csv(file)
    for site in [*rows.site.unique(), None, None] * 6:
        own = rows if site is None else rows[rows.site == site]
        LogisticRegression().fit((own.filter(like="m") - 50) / 3, own.result)


def run_exported_script(model: str, data: str) -> None:
    subprocess.run([sys.executable, model + ".py", data], check=True, capture_output=True)


@dataclass
class Feature:
    name: str
    usual_size: int
    data: Callable[[int], str]
    command: Callable[[str], list[str]]
    peer_name: str = ""
    peer: Callable[[str], object] | None = None
    window_steps: tuple[str, ...] = ()  # The last one is measured.


def check(data: str) -> list[str]:
    return ["data", data]


FEATURES = [
    Feature("check rows", 20_000, table, check, "pandas", pd.read_csv, ("check",)),
    Feature("check columns", 200, lambda size: table(1000, size), check, "pandas", pd.read_csv, ("check",)),
    Feature("check workbook rows", 5_000, workbook, check, "pandas", pd.read_excel, ("check",)),
    Feature("check small images", 1_000, lambda size: images(size, 64, 64, "png"), check, "Pillow", decode_with_pillow, ("check",)),
    Feature("check photos", 50, lambda size: images(size, 960, 1280, "jpg"), check, "Pillow", decode_with_pillow, ("check",)),
    Feature("study rows", 2_000, table, lambda data: ["study", data, "-o", "out/study"], "scikit-learn", fit_thirty_regressions,
            ("study",)),
    Feature("judge rows", 2_000, table, lambda data: ["predict", table_model(), data, "--csv"], "our script",
            lambda data: run_exported_script(table_model(), data), ("study", "judge")),
    Feature("judge images", 1_000, lambda size: images(size, 64, 64, "png"), lambda data: ["predict", image_model(), data, "--csv"]),
    Feature("report on rows", 2_000, lambda size: result_of("study", table(size)), lambda data: ["export", data, "out/report.pdf"]),
    Feature("workbook of rows", 2_000, lambda size: result_of("study", table(size)), lambda data: ["export", data, "out/study.xlsx"],
            "pandas", lambda data: pd.read_csv(f"{data}/scores.csv").to_excel("peer.xlsx")),
    Feature("grade students", 10, homework, lambda data: ["grade", "08-rule/budget", data]),
]


def start(command: list[str]) -> subprocess.Popen[bytes]:
    """Starts with an empty cache and no earlier output."""
    shutil.rmtree("out", ignore_errors=True)
    os.mkdir("out")
    return subprocess.Popen(command, stdout=subprocess.PIPE if command[0] == ARGUMENTS.window else subprocess.DEVNULL,
                            stderr=subprocess.DEVNULL, env={**os.environ, "XDG_CACHE_HOME": os.path.abspath("out/cache")})


def time_command(command: list[str]) -> tuple[float, float, float]:
    """Returns the seconds, the CPU-seconds and the peak megabytes. GNU time measures them, because the peak of a direct
    child would include this script's memory."""
    if start(["/usr/bin/time", "-o", "time.txt", "-f", "%e %U %S %M", *command]).wait() != 0:
        raise SystemExit(f"{command} has failed")
    seconds, user, system, kilobytes = map(float, Path("time.txt").read_text().split())
    return seconds, user + system, kilobytes / 1000


def time_ctrl_c(command: list[str], after: float) -> float:
    process = start(command)
    time.sleep(after)
    began = time.perf_counter()
    process.send_signal(signal.SIGINT)
    process.wait()
    return time.perf_counter() - began


def time_peer(feature: Feature, data: str) -> str:
    def cpu_seconds() -> float:
        return sum(os.times()[:4])

    if feature.peer is None:
        return "–"
    before = cpu_seconds()
    feature.peer(data)
    return f"{cpu_seconds() - before:.2f} ({feature.peer_name})"


def time_window(feature: Feature, data: str) -> list[str]:
    """Returns the seconds, the longest stall and the time that Cancel takes."""
    if not ARGUMENTS.window or not feature.window_steps:
        return ["–"] * 3
    lines = start([ARGUMENTS.window, os.path.abspath(data), *feature.window_steps]).communicate()[0].decode().splitlines()
    _, seconds, stall, cancel = next(line.split() for line in lines if line.startswith(feature.window_steps[-1]))
    return [f"{float(each):.2f}" for each in (seconds, stall, cancel)]


parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
parser.add_argument("cli", type=lambda path: os.path.abspath(path))
parser.add_argument("folder", type=Path)
parser.add_argument("--window", type=lambda path: os.path.abspath(path))
parser.add_argument("--only", default="")
parser.add_argument("--brief", action="store_true", help="without Ctrl-C and the peers")
ARGUMENTS = parser.parse_args()

shutil.rmtree(ARGUMENTS.folder / "results", ignore_errors=True)
(ARGUMENTS.folder / "results").mkdir(parents=True)
os.chdir(ARGUMENTS.folder)
print("| Feature | Size | Seconds | CPU | MB | Ctrl-C | Peer's CPU | Window | Stall | Cancel |\n|---" + "|--:" * 9 + "|")
for each in (each for each in FEATURES if ARGUMENTS.only in each.name):
    for size in (each.usual_size, 10 * each.usual_size):
        given = each.data(size)
        words = [ARGUMENTS.cli, *each.command(given)]
        real, cpu, megabytes = time_command(words)
        ctrl_c = max(time_ctrl_c(words, real * share) for share in (0.2, 0.45, 0.7)) if real > 1 and not ARGUMENTS.brief else None
        print(f"| {each.name} | {size:,} | {real:.2f} | {cpu:.2f} | {megabytes:.0f} |", "–" if ctrl_c is None else f"{ctrl_c:.2f}", "|",
              "–" if ARGUMENTS.brief else time_peer(each, given), "|", " | ".join(time_window(each, given)), "|", flush=True)
