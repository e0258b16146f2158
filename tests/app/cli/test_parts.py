# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks that no part is both trained on and tested, and that stored work keeps its split. Usage: test_parts.py [Class[.test]]"""
import csv
import json
import os
import pathlib
import random
import subprocess
import tarfile
import tempfile
import unittest

CLI = os.environ["GOSSIP_CLI"]
STORED = pathlib.Path(__file__).resolve().parents[2] / "support/data/stored/splits.tar.xz"
QUICK = ["--set", "model.id=softmax", "--set", "stop.steps=60", "--threads", "1", "-q"]
BY_HAND = {"schema_version": 1, "dataset": {"path": "sides"}, "model": {"id": "softmax"}, "workers": {"count": 2},
           "clock": "simulated", "stop": {"steps": 60}}


def run(*arguments, code=0):
    ended = subprocess.run([CLI, *arguments], capture_output=True, text=True, env={**os.environ, "HOME": os.getcwd()})
    assert ended.returncode == code, (arguments, ended.returncode, ended.stderr)
    return ended.stderr if code else ended.stdout


def read_json(path):
    return json.loads(pathlib.Path(path).read_text())


def rows_of(path):
    return list(csv.DictReader(pathlib.Path(path).read_text(encoding="utf-8-sig").splitlines()))


def part_pattern(folder):
    return read_json(f"{folder}/scenario.json")["dataset"].get("import", {}).get("part_pattern")


def write_parts(folder, name="SN{serial}_{photo}", parts=20, photos=5, classes=("OK", "NG"), noise=40):
    """Each part has its own tint in each quarter. Its class is arbitrary, so a model can only recognize known parts."""
    draw = random.Random(folder)
    for part in range(parts):
        tints = [draw.randint(80, 170) for _ in range(12)]
        for photo in range(1, photos + 1):
            path = pathlib.Path(folder, classes[part % len(classes)], name.format(serial=100 + part, part=part + 1, photo=photo) + ".ppm")
            path.parent.mkdir(parents=True, exist_ok=True)
            pixels = [tints[y // 4 * 6 + x // 4 * 3 + c] + draw.randint(-noise, noise) for y in range(8) for x in range(8) for c in range(3)]
            path.write_bytes(b"P6 8 8 255\n" + bytes(pixels))


def count_divided_parts(study):
    folds = {}
    for row in rows_of(f"{study}/scores.csv"):
        folds.setdefault(row["sample"].split("_")[0], set()).add(row["fold"])
    assert len(folds) == 20
    return sum(len(each) > 1 for each in folds.values())


class InEmptyFolder(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.addCleanup(os.chdir, os.getcwd())
        os.chdir(folder.name)


class NewWork(InEmptyFolder):
    def test_a_study_tests_only_parts_that_it_has_not_trained_on(self):
        write_parts("sides")
        text = " ".join(run("study", "sides", "-o", "study", *QUICK).split())
        self.assertEqual(count_divided_parts("study"), 0)
        self.assertIn("count as one part (parts: 20)", text)
        self.assertEqual(part_pattern("study"), "field1")
        run("study", "sides", "-o", "leaky", "--set", "dataset.import.part_pattern=(none)", *QUICK)
        self.assertGreater(count_divided_parts("leaky"), 15)

    def test_an_open_question_withholds_the_verdict(self):
        write_parts("grid", "{photo}_{part}", parts=12, photos=10)
        for image in list(pathlib.Path("grid").glob("*/*")):  # The class says nothing about either field.
            photo, part = map(int, image.stem.split("_"))
            image.rename(pathlib.Path("grid", "NG" if (photo + part) % 2 else "OK", image.name))
        self.assertIn("--set dataset.import.part_pattern=field2", run("data", "grid"))
        run("study", "grid", "-o", "open", *QUICK)
        self.assertIn("Which field of the file names identifies the part?", " ".join(run("study", "open").split()))
        run("study", "grid", "-o", "answered", "--set", "dataset.import.part_pattern=field2", *QUICK)
        self.assertNotIn("Which field", run("study", "answered"))

    def test_the_assumption_is_stored_with_whatever_a_handwritten_scenario_starts(self):
        write_parts("sides")
        pathlib.Path("mine.json").write_text(json.dumps(BY_HAND))
        run("run", "mine.json", "-o", "run", "-q")
        run("compare", "mine.json", "--protocols", "gosgd,allreduce", "--seeds", "1", "-o", "comparison", "-q")
        run("study", "mine.json", "-o", "study", "-q")
        for folder in "run", "comparison", "study", *pathlib.Path("comparison/runs").iterdir():
            self.assertEqual(part_pattern(folder), "field1", folder)
        run("run", "run", "--resume", "--set", "stop.steps=80", "-q")
        run("run", "run", "--resume", "--set", "stop.steps=90", "--set", "dataset.import.part_pattern=(none)", "-q", code=2)


class StoredWork(InEmptyFolder):
    """See support/data/stored/README.md."""

    def setUp(self):
        super().setUp()
        with tarfile.open(STORED) as archive:
            archive.extractall()

    def test_a_saved_scenario_keeps_its_split(self):
        for version in "3.1", "4.0":
            for data in "sides", "alike", "times":
                with self.subTest(version=version, data=data):
                    scenario = json.loads(run("run", f"{version}/{data}.json", "--dry-run"))
                    pattern = scenario["dataset"]["import"]["part_pattern"]
                    run("data", data, "--set", f"dataset.import.part_pattern={pattern}", *QUICK[:2], "--csv", "now.csv")
                    self.assertEqual(rows_of("now.csv"), rows_of(f"{version}/{data}.csv"))

    def test_an_unfinished_study_goes_on_with_its_folds(self):
        for version, divided in ("3.1", 0), ("4.0", 20):
            with self.subTest(version=version):
                run("study", f"{version}/study-interrupted", "--resume", "-q")
                folds = [{row["sample"]: row["fold"] for row in rows_of(f"{version}/{study}/scores.csv")}
                         for study in ("study", "study-interrupted")]
                self.assertEqual(*folds)
                self.assertEqual(count_divided_parts(f"{version}/study"), divided)

    def test_a_new_study_of_a_study_that_leaked_does_not_leak(self):
        before = pathlib.Path("4.0/study/scores.csv").read_bytes()
        pathlib.Path("4.0/study/corrections.csv").write_text("sample,class\nOK/SN100_1.ppm,OK\n")
        run("study", "4.0/study", "--repeat", "-o", "repeated", "-q")
        run("study", "4.0/sides.json", "-o", "anew", "-q")
        for study in "repeated", "anew":
            self.assertEqual(count_divided_parts(study), 0)
            self.assertEqual(part_pattern(study), "field1")
        self.assertEqual(pathlib.Path("4.0/study/scores.csv").read_bytes(), before)

    def test_a_comparison_of_a_handwritten_scenario_goes_on_with_its_split(self):
        run("compare", "4.0/comparison", "--resume", "--seeds", "1-2", "-q")
        self.assertEqual({part_pattern(each) for each in pathlib.Path("4.0/comparison-v6/runs").glob("*2")}, {"(4.0)"})


if __name__ == "__main__":
    unittest.main()
