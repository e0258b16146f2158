#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Trains the proposed scenario on public defect datasets, and prints its accuracy, time and memory.

DATA is a folder with neu-surface-defects/CLASS/*.jpg, infrared-solar-modules/CLASS/*.jpg and ai4i2020.csv.
"""
import argparse
import csv
import json
import random
import statistics
import subprocess
import tempfile
import time
from pathlib import Path

NEU = "neu-surface-defects"
INFRARED = "infrared-solar-modules"
INFRARED_GOOD = "No-Anomaly"
INFRARED_DEFECTS = ["Cell", "Cracking", "Diode", "Offline-Module", "Shadowing", "Vegetation"]


def images_by_class(folder, seed):
    """Returns the images of each class in a random order."""
    shuffler = random.Random(seed)
    classes = {each.name: sorted(each.glob("*.jpg")) for each in sorted(folder.iterdir()) if each.is_dir()}
    for files in classes.values():
        shuffler.shuffle(files)
    return classes


def write_dataset(folder, rows):
    """Copies (file, class, site, split) rows into a folder with a list, and returns the arguments of `data`."""
    folder.mkdir()
    with open(folder / "list.csv", "w", newline="") as out:
        table = csv.writer(out)
        has_sites = bool(rows[0][2])
        table.writerow(["file", "class", "split"] + ["site"] * has_sites)
        for number, (file, name, site, split) in enumerate(rows):
            (folder / f"{number}.jpg").write_bytes(file.read_bytes())
            table.writerow([f"{number}.jpg", name, split] + [site] * has_sites)
    return [folder / "list.csv"]


def neu(training_per_class):
    """Three sites with two classes each. The images that are not used for training are the test set."""

    def prepare(data, folder, seed):
        return write_dataset(folder, [
            (file, name, "ABC"[index // 2], "train" if number < training_per_class else "test")
            for index, (name, files) in enumerate(images_by_class(data / NEU, seed).items())
            for number, file in enumerate(files)])

    return prepare


def infrared_sites(data, folder, seed):
    """Three sites, each with 100 good modules and 100 of each of its two defects, of which a fifth is for testing.

    So few test images would give a noisy result, so further images bring the test set to 200 per class.
    """
    classes = images_by_class(data / INFRARED, seed)
    rows = []
    for name in [INFRARED_GOOD] + INFRARED_DEFECTS:
        training = 240 if name == INFRARED_GOOD else 80
        for number, file in enumerate(classes[name][:training + 200]):
            site = number % 3 if name == INFRARED_GOOD else INFRARED_DEFECTS.index(name) // 2
            rows.append((file, "good" if name == INFRARED_GOOD else name, "ABC"[site],
                         "train" if number < training else "test"))
    return write_dataset(folder, rows)


def infrared_all(data, folder, seed):
    return write_dataset(folder, [
        (file, "good" if name == INFRARED_GOOD else "defect", "", "test" if number % 5 == 0 else "train")
        for name, files in images_by_class(data / INFRARED, seed).items() for number, file in enumerate(files)])


def ai4i(data, _folder, _seed):
    """The columns that name the kind of failure would give the answer away."""
    return [data / "ai4i2020.csv", "--set", "dataset.import.label_column=Machine failure",
            "--set", "dataset.import.good_class=0", "--set", "dataset.import.leave_out=[TWF, HDF, PWF, OSF, RNF]"]


CASES = {"neu": neu(240), "neu-30": neu(30), "neu-10": neu(10), "infrared-900": infrared_sites,
         "infrared-all": infrared_all, "ai4i": ai4i}


def train(arguments, case, seed):
    """Returns the balanced accuracy [%], the wall-clock time of the run [s] and its traffic [MB]."""
    with tempfile.TemporaryDirectory() as temporary:
        folder = Path(temporary)
        source = CASES[case](arguments.data.resolve(), folder / "data", seed)
        if arguments.backbone is not None:
            source += ["--set", "model.backbone=" + json.dumps(arguments.backbone)]
        subprocess.run([arguments.cli, "data", *source, "--quiet", "--scenario", folder / "scenario.json"],
                       check=True, stdout=subprocess.DEVNULL)
        settings = [word for setting in arguments.set for word in ("--set", setting)]
        start = time.monotonic()
        subprocess.run([arguments.cli, "run", folder / "scenario.json", "--quiet", "--seed", str(seed),
                        "--out", folder / "run", *settings], check=True, stdout=subprocess.DEVNULL)
        seconds = time.monotonic() - start
        summary = json.loads((folder / "run/summary.json").read_text())
    return 100 * summary["evaluation"]["balanced_accuracy"], seconds, summary["final"]["bytes_sent"] / 1e6


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("data", metavar="DATA", type=Path)
    parser.add_argument("--cli", default="build/release/bin/gossiplab-cli")
    parser.add_argument("--cases", nargs="+", choices=CASES, default=list(CASES))
    parser.add_argument("--seeds", nargs="+", type=int, default=[1, 2, 3])
    parser.add_argument("--set", action="append", default=[], metavar="KEY=VALUE", help="changes the proposal")
    parser.add_argument("--backbone", help='dinov2-small, or "" to train from scratch; by default the proposal decides')
    arguments = parser.parse_args()

    print("| data | balanced accuracy, % | by seed | seconds | MB |\n|---|--:|---|--:|--:|")
    for case in arguments.cases:
        accuracies, seconds, megabytes = zip(*(train(arguments, case, seed) for seed in arguments.seeds))
        by_seed = ", ".join(f"{accuracy:.1f}" for accuracy in accuracies)
        print(f"| {case} | {statistics.mean(accuracies):.1f} | {by_seed} | {max(seconds):.0f} | {max(megabytes):.0f} |",
              flush=True)


if __name__ == "__main__":
    main()
