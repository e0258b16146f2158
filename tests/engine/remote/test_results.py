# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests the result of a run on each site's own images: one model for all, tested at every site."""
import csv
import json
import os
import pathlib
import shutil
import signal
import unittest
import unittest.mock

import lan
from lan import Cluster, rows, until
from test_pcs import LEARNING, write_pictures

PRETRAINED = pathlib.Path(__file__).resolve().parents[3] / "build/pretrained"
CLASSES = ["OK", "dent", "scratch", "stain"]
OWN = {**LEARNING, "dataset": {"path": "a", "classes": CLASSES}, "workers": {"count": 3, "step_ms": 5}, "stop": {"steps": 900}}


def start_sites(c):
    """Every site has good parts and one kind of defect, in a folder of another name."""
    for name, defect in zip("ABC", CLASSES[1:]):
        folder = c.folder / name.lower()
        write_pictures(folder, CLASSES)
        for other in set(CLASSES[1:]) - {defect}:
            shutil.rmtree(folder / other)
        c.node(name, f"--data={folder.name}")


def result_of(c, name):
    until((c.folder / name / "last-result").exists, f"the result of {name}")
    return max((c.folder / name).glob("*/sites.csv")).parent


def fetch(c, out, member="plant.net/owner", code=0):
    return c.call("cluster", "observe", f"--join={member}.member", "--last", f"--out={out}", *c.finding(), code=code)


class Backbone(unittest.TestCase):
    @unittest.skipUnless("CI" in os.environ or any(PRETRAINED.glob("*/models/dinov2-small.safetensors")), "the pretrained weights are not installed")
    def test_only_the_head_travels(self):
        with Cluster("AB", lines=lan.HAS_NAMESPACES, nodes=False) as c, unittest.mock.patch.dict(
                os.environ, XDG_DATA_HOME=str(c.folder / "data"), XDG_CACHE_HOME=str(c.folder / "cache"), XDG_DATA_DIRS=str(PRETRAINED)):
            write_pictures(c.folder / "a", CLASSES[:2])
            write_pictures(c.folder / "b", CLASSES[:2], brightness=20, side=12)
            scenario = {**OWN, "dataset": {"path": "a"}, "model": {"backbone": "dinov2-small"}, "training": {"clip_norm": 0, "batch": 16},
                        "workers": {"count": 2, "step_ms": 5}, "protocol": {"id": "gosgd", "probability": 0.05}, "stop": {"steps": 600}}
            c.node("A", "--data=a")
            c.node("B", "--data=b", XDG_DATA_DIRS="/nowhere")
            self.assertIn("names a file", c.start(scenario, "model.backbone=net.safetensors", code=2))
            self.assertRegex(" ".join(c.start(scenario, code=2).split()), "B does not have the pretrained model dinov2-small.*models download dinov2-small")
            c.kill("B")
            c.node("B", "--data=b")
            if c.switch:
                c.switch.capture = []
            c.start(scenario)
            folders = [result_of(c, name) for name in "AB"]
            fetch(c, "fetched")
            models = {(folder / "model.onnx").read_bytes() for folder in [*folders, c.folder / "fetched"]}
            self.assertEqual(len(models), 1)
            self.assertGreater(len(models.pop()), 11e6)
            self.assertLess((folders[0] / "head.onnx").stat().st_size, 2e5)
            if c.switch:
                self.assertLess(sum(map(len, c.switch.capture)), 4e6)
            with unittest.mock.patch.dict(os.environ, XDG_DATA_DIRS="/nowhere"):
                self.assertIn("needs its backbone", " ".join(fetch(c, "lacking", code=1).split()))
                answers = list(csv.DictReader(c.call("predict", "fetched/model.onnx", "a", "b", "--csv").lstrip("\ufeff").splitlines()))
            self.assertGreater(sum(row["class"] == pathlib.Path(row["file"]).parent.name for row in answers), 150)


class Results(unittest.TestCase):
    def test_every_site_gets_and_tests_the_same_model(self):
        with Cluster("ABC", nodes=False) as c:
            start_sites(c)
            c.start(OWN)
            c.observe("seen", "--data=b")
            c.result()
            folders = [result_of(c, name) for name in "ABC"] + [c.folder / "seen"]
            fetch(c, "fetched")
            for name in "ABC":
                c.kill(name)
            c.node("C")  # Neither this node nor the owner's PC has any data now.
            self.assertIn("restarted", fetch(c, "restarted"))
            for file in "model.onnx", "model.onnx.json", "sites.csv":
                self.assertEqual(len({(folder / file).read_bytes() for folder in [*folders, c.folder / "fetched", c.folder / "restarted"]}), 1, file)
            table = rows(c.folder / "fetched/sites.csv")
            self.assertEqual([row["untested_classes"] for row in table], ["scratch;stain", "dent;stain", "dent;scratch", ""])
            self.assertEqual([(row["test_accuracy"], row["missed_defects"]) for row in table], [("1", "0")] * 4)
            c.node("A")
            c.node("B")
            (folders[0] / "model.onnx").unlink()  # Sites move and change their own copies.
            (folders[1] / "model.onnx").write_bytes(b"changed")
            fetch(c, "again")
            self.assertEqual((c.folder / "again/model.onnx").read_bytes(), (folders[2] / "model.onnx").read_bytes())
            self.assertIn("role observer", fetch(c, "stolen", member="B", code=1))
            self.assertIn("already exists", fetch(c, "fetched", code=1))

    def test_the_table_counts_what_the_model_does_in_use(self):
        with Cluster("ABC", nodes=False) as c:
            start_sites(c)
            self.assertIn("""--set 'dataset.classes=["OK","dent","scratch","stain"]'""", c.start(OWN, "dataset.classes=[]", code=2))
            # With so much smoothing, good parts are most probably good, but a threshold of 0 would reject them.
            c.start(OWN, "training.label_smoothing=0.8", "training.learning_rate=0.002")
            folder = result_of(c, "A")
            def rejected(*options):
                verdicts = c.call("predict", str(folder / "model.onnx"), "a/OK", *options).splitlines()
                return sum(line.startswith("NG  ") for line in verdicts)
            self.assertGreater(rejected("--threshold=0"), 20)
            self.assertEqual(rejected(), 0)
            self.assertEqual(rows(folder / "sites.csv")[0]["false_alarms"], "0")

    def test_a_site_that_is_absent_at_the_end_is_named(self):
        with Cluster("ABC", nodes=False) as c:
            start_sites(c)
            c.start(OWN, "stop.steps=0", "stop.seconds=4")
            until((c.folder / "C/unfinished").exists, "C to take part")
            c.alive("A", 3)
            c.processes["C"].send_signal(signal.SIGSTOP)
            result_of(c, "A")
            said = fetch(c, "fetched")
            self.assertRegex(said, "(?s)Partial.*stain")
            self.assertEqual([(row["site"], row["test_samples"] != "0") for row in rows(c.folder / "fetched/sites.csv")][:3],
                             [("A", True), ("B", True), ("C", False)])
            c.processes["C"].send_signal(signal.SIGCONT)
            self.assertIn("missing_sites", (result_of(c, "C") / "model.onnx.json").read_text())

    def test_no_model_leaves_a_site_that_is_stopped_after_a_few_steps(self):
        with Cluster("ABC", nodes=False) as c:
            start_sites(c)
            c.start(OWN, "workers.step_ms=10000")
            c.observe("seen", "--data=a")
            c.alive("seen", 3)
            self.assertEqual(c.finish()["final"]["messages_sent"], 0)
            fetch(c, "fetched")
            self.assertEqual([list(c.folder.glob(f"{name}/*.onnx")) for name in ("seen", "fetched")], [[], []])


if __name__ == "__main__":
    lan.main()
