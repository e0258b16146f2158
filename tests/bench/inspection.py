# SPDX-License-Identifier: GPL-3.0-or-later
"""Measures the pretrained inspection model for resources/docs/results/study.md. Needs NumPy, Pillow and onnxruntime.

    inspection.py CLI given LIST [OPTION]...         on the list's own test set: from good images only, and with all defects
    inspection.py CLI splits LIST N [OPTION]...      the same on N random splits, also from ten good images
    inspection.py CLI alarms LIST N [OPTION]...      the false alarms of N studies on new good images; only this uses the sites
    inspection.py CLI precision LIST                 8-bit integers against 32-bit floats

LIST is a CSV file with the columns file and class, and optionally site, part and split. The good class is "good".
The options are passed to each study. A cell is the AUROC, and the share missed at 5 % false alarms.
"""
import csv
import io
import os
import pathlib
import random
import shutil
import subprocess
import sys
import tempfile
from collections.abc import Iterable
from typing import TypeAlias

import numpy as np
import numpy.typing as npt
import onnxruntime
from PIL import Image

Row = dict[str, str]
Numbers: TypeAlias = npt.NDArray[np.float64]

CLI, MODE, LIST = pathlib.Path(sys.argv[1]).resolve(), sys.argv[2], pathlib.Path(sys.argv[3]).resolve()
ROWS = list(csv.DictReader(LIST.read_text().splitlines()))


def call(*arguments: str) -> str:
    ended = subprocess.run([CLI, *arguments], check=False, capture_output=True, encoding="utf-8-sig")
    if ended.returncode != 0:
        sys.exit(ended.stderr)
    return ended.stdout


def is_good(row: Row) -> bool:
    return row["class"] == "good"


def study(rows: list[Row], columns: list[str], options: Iterable[str]) -> list[Row]:
    """Runs a study of the rows in the folder r, and returns its scores."""
    with open("data/list.csv", "w", newline="") as file:
        writer = csv.DictWriter(file, ["file", "class", "part", *columns], extrasaction="ignore")
        writer.writeheader()
        writer.writerows(rows)
    shutil.rmtree("r", ignore_errors=True)
    call("study", "data/list.csv", "-o", "r", *options)
    return list(csv.DictReader(pathlib.Path("r/scores.csv").read_text(encoding="utf-8-sig").splitlines()))


def measures(scores: Numbers, rows: list[Row]) -> Numbers:
    good, bad = (scores[[is_good(row) == wanted for row in rows]] for wanted in (True, False))
    return 100 * np.array([(bad[:, None] > good).mean(), (bad <= np.quantile(good, 0.95)).mean()])


def tested(train: list[Row], test: list[Row], options: list[str]) -> Numbers:
    rows = [{**row, "split": name} for name, part in (("train", train), ("test", test)) for row in part]
    # A study takes no test class that it has not trained on, so a model of good images is tested with predict.
    if all(map(is_good, train)):
        study(train, [], options)
        call("export", "r", "m.onnx")
        return measures(np.array([float(row["score"]) for row in predicted(test)]), test)
    found = study(rows, ["split"], options)
    return measures(np.array([float(row["centralized"]) for row in found]), found)


def predicted(rows: list[Row]) -> list[Row]:
    answers = csv.DictReader(io.StringIO(call("predict", "m.onnx", *(f"data/{row['file']}" for row in rows), "--csv")))
    by_file = {answer["file"]: answer for answer in answers}
    return [by_file[f"data/{row['file']}"] for row in rows]


def in_runtime(rows: list[Row]) -> tuple[Numbers, Numbers]:
    """Returns the scores and the verdicts of the export."""
    session = onnxruntime.InferenceSession("m.onnx")
    images = (np.array(Image.open(f"data/{row['file']}").convert("RGB")) for row in rows)
    scores, verdicts = np.array([session.run(["score", "verdict"], {"image": image}) for image in images])[..., 0].T
    return scores, verdicts


def split(seed: int, test_share: float) -> tuple[list[Row], list[Row]]:
    parts = sorted({row["part"] for row in ROWS})
    held_back = set(random.Random(seed).sample(parts, round(test_share * len(parts))))
    rows = random.Random(seed).sample(ROWS, len(ROWS))
    train, test = ([row for row in rows if (row["part"] in held_back) == wanted] for wanted in (False, True))
    return train, test


def given_split() -> tuple[list[Row], list[Row]]:
    return [row for row in ROWS if row["split"] == "train"], [row for row in ROWS if row["split"] == "test"]


def print_means(splits: list[tuple[list[Row], list[Row]]], options: list[str]) -> None:
    def ten(rows: list[Row]) -> list[Row]:
        return list({row["part"]: row for row in rows if is_good(row)}.values())[:10]

    cells = {"ten good images": [tested(ten(train), test, options) for train, test in splits],
             "good images only": [tested([*filter(is_good, train)], test, options) for train, test in splits],
             "all defects": [tested(train, test, options) for train, test in splits]}
    for name, each in cells.items():
        print("{}: {:.1f} / {:.0f}".format(name, *np.mean(each, 0)), "of", *(f"{auroc:.1f}" for auroc, _ in each))


def alarms(count: int, options: list[str]) -> None:
    sites = sorted({row["site"] for row in ROWS if "site" in row})
    rates = []
    for seed in range(count):
        train, test = split(seed, 0.2)
        study(train, ["site"] if sites else [], options)
        verdicts: list[tuple[bool, float]] = []
        for site in sites or [""]:
            call("export", "r", "m.onnx", *(["--model", "together", "--site", site] if sites else []))
            new = [row for row in test if is_good(row) and row.get("site", "") == site]
            verdicts += zip([row["verdict"].startswith("NG") for row in predicted(new)], in_runtime(new)[1])
        rates.append(np.mean(verdicts, 0))
        print(f"split {seed}: {len(verdicts)} good images, {rates[-1][0]:.1%} with predict, {rates[-1][1]:.1%} in ONNX Runtime", flush=True)
    print("mean: {:.1%} with predict, {:.1%} in ONNX Runtime".format(*np.mean(rates, 0)))


def precision() -> None:
    train, test = given_split()
    for name, rows in ("good images only", [*filter(is_good, train)]), ("all defects", train):
        study(rows, [], [])
        call("export", "r", "m.onnx")
        answers, (exact, verdicts) = predicted(test), in_runtime(test)
        scores, good = np.array([float(row["score"]) for row in answers]), [*map(is_good, test)]
        agree = np.mean([row["verdict"].startswith("NG") for row in answers] == verdicts)
        print(f"{name}: AUROC {measures(scores, test)[0]:.1f} with integers and {measures(exact, test)[0]:.1f} with floats;",
              f"{agree:.1%} of {len(test)} verdicts agree; good images score {(exact - scores)[good].mean():+.2f}",
              f"± {(exact - scores)[good].std():.2f} with floats, and vary by {exact[good].std():.2f}")


def main() -> None:
    os.mkdir("data")
    for number, row in enumerate(ROWS):  # In one folder, only the list says what an image is.
        original = LIST.parent / row["file"]
        row.setdefault("part", row["file"])
        row["file"] = f"{number}{original.suffix}"
        shutil.copy(original, f"data/{row['file']}")
    if MODE == "given":
        print_means([given_split()], sys.argv[4:])
    elif MODE == "splits":
        print_means([split(seed, 0.4) for seed in range(int(sys.argv[4]))], sys.argv[5:])
    elif MODE == "alarms":
        alarms(int(sys.argv[4]), sys.argv[5:])
    else:
        precision()


with tempfile.TemporaryDirectory() as folder:
    os.chdir(folder)
    main()
