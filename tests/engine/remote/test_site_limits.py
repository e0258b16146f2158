# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests what members can make a node do with the unmodified program: its site policy, memory limit and audit log."""
import json
import pathlib
import random
import re
import shlex
import unittest

import lan
from lan import Cluster, until
from test_pcs import write_pictures

OWN = {"dataset": {"path": "elsewhere"}, "model": {"id": "softmax"}, "workers": {"count": 1}, "nodes": {"hosts": {"A": [0]}},
       "protocol": {"id": "isolated"}, "training": {"batch": 8}, "stop": {"steps": 20}}
VECTORS = {"workload": "averaging", "workers": {"count": 2, "step_ms": 20}, "protocol": {"id": "gosgd", "probability": 1},
           "stop": {"seconds": 600}}


def configure(c, **keys):
    (c.folder / "node.json").write_text(json.dumps(keys))


def start(c, scenario, *settings, code=0, member="plant.net/owner"):
    (c.folder / "scenario.json").write_text(json.dumps({"schema_version": 1, **scenario}))
    return c.control("start", "scenario.json", *(f"--set={each}" for each in settings), code=code, member=member)


def advice(refusal):
    """Returns the settings that a refusal recommends, as a shell would pass them on."""
    return shlex.split(re.search(r"Use (--set .*?)(\.$|, or ask)", refusal.strip())[1])[1::2]


def audit(c, **wanted):
    lines = map(json.loads, (c.folder / "A/audit.jsonl").read_text().split("\n")[:-1])
    return [line for line in lines if wanted.items() <= line.items()]


def peak_mb(c):
    status = pathlib.Path(f"/proc/{c.processes['A'].pid}/status").read_text()
    return int(re.search(r"VmHWM:\s+(\d+)", status)[1]) * 1024 / 1e6


def is_sanitized():
    """A sanitizer multiplies the memory of a process."""
    return re.search(rb"__[at]san_init", pathlib.Path(lan.PROGRAM).read_bytes()) is not None


class Policy(unittest.TestCase):
    def refused(self, c, key, scenario, *settings, **how):
        refusal = start(c, scenario, *settings, code=2, **how)
        self.assertIn(f"policy.{key}", refusal)
        self.assertNotIn("secret", refusal)
        return refusal

    def runs(self, c, scenario, *settings, **how):
        ended = (c.folder / "A.log").read_text().count("limit was reached")
        start(c, scenario, *settings, **how)
        until(lambda: (c.folder / "A.log").read_text().count("limit was reached") > ended, "the end of the run")

    def test_a_member_invited_by_default_can_neither_start_nor_fetch(self):
        with Cluster("AB", nodes=False) as c:
            write_pictures(c.folder / "secret", ["OK", "dent"])
            c.node("A", "--data=secret")
            c.node("B")
            self.runs(c, OWN)
            self.assertIn("role controller", start(c, OWN, code=2, member="B"))
            self.assertIn("role observer", c.call("cluster", "observe", "--join=B.member", "--last", "--data=secret", "--out=loot", *c.finding(), code=2))
            self.assertEqual(list(c.folder.glob("loot/*.onnx")), [])
            self.assertEqual([line["issuer"] for line in audit(c, request="start", outcome="accepted")], ["owner"])
            self.assertTrue(audit(c, sender="B", address="127.0.0.1"))

    def test_a_controller_cannot_single_out_an_image_and_is_on_record(self):
        with Cluster("A", nodes=False) as c:
            c.call("cluster", "invite", "B", "--roles=observer,controller")
            write_pictures(c.folder / "secret", ["OK", "dent"])
            c.node("A", "--data=secret")
            c.says("A", "min_batch 8; min_steps 20")
            attack = ["training.batch=1", "training.learning_rate=100", "stop.steps=1"]
            for key, helps in ("min_batch", "training.batch=8"), ("min_steps", "stop.steps=20"):
                self.assertEqual(advice(self.refused(c, key, OWN, *attack, member="B")), [helps])
                attack.append(helps)
            self.assertEqual(advice(self.refused(c, "min_steps", OWN, 'stop={"epochs": 1}', member="B")), ["stop.epochs=3"])
            self.assertEqual(list(c.folder.glob("A/*/scenario.json")), [])
            tricks = ["dataset.label_noise=0.02", "dataset.train_limit=16", "workers.count=16", f'nodes.hosts={{"A": {list(range(16))}}}',
                      "stop.steps=320", 'training.schedule={"kind": "cosine", "epochs": 0.01}']
            for key in "min_batch", "min_batch", "min_batch", "min_steps":
                tricks += advice(self.refused(c, key, OWN, *tricks, member="B"))
            self.runs(c, OWN, *tricks, member="B")
            c.call("cluster", "observe", "--join=B.member", "--last", "--data=secret", "--out=seen", *c.finding())
            self.assertEqual(c.status()["A"]["refused"]["site-policy"], 5)  # The controller itself has refused two.
            c.kill("A")

            first = audit(c, request="proposal", sender="B")[:2]
            self.assertEqual([(line["outcome"], line["batch"], line["stop"]["steps"]) for line in first], [("received", 1, 1), ("refused", 1, 1)])
            self.assertEqual(first[0]["address"], "127.0.0.1")
            self.assertRegex(first[0]["at"], r"^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\dZ$")
            for request in "start", "observe", "models":
                self.assertEqual(len(audit(c, request=request, sender="B", outcome="received")), 1, request)
            self.assertEqual(audit(c, request="start", outcome="accepted")[0]["issuer"], "B")
            self.assertIn("B", audit(c, request="member-list")[-1]["controllers"])

            before = audit(c)
            configure(c, policy={"controllers": ["owner"]})
            c.node("A")
            self.refused(c, "controllers", VECTORS, member="B")
            start(c, VECTORS)
            c.control("stop", member="B")
            self.assertEqual(audit(c)[:len(before)], before)
            self.assertEqual([(line["issuer"], line["command"]) for line in audit(c, request="command")], [("B", "stop")])

    def test_only_the_allowed_columns_are_used(self):
        with Cluster("A", nodes=False) as c:
            chance = random.Random(1)
            (c.folder / "secret.csv").write_text("customer,width,temp,result\n" + "".join(
                f"secret {row % 3},{chance.gauss(5, 1):.3f},{chance.gauss(80, 1):.2f},{'OK' if row % 2 else 'NG'}\n" for row in range(120)))
            configure(c, data="secret.csv", policy={"columns": ["width", "temp"]})
            c.node("A")
            table = {**OWN, "dataset": {"path": "elsewhere.csv", "classes": ["NG", "OK"]}}
            for trick in "label_column=customer", 'leave_out=["result"]', "header_row=2", "site_column=customer", "part_column=customer":
                settings = [f"dataset.import.{trick}"]
                settings += advice(self.refused(c, "label_columns", table, *settings))
                settings += advice(self.refused(c, "columns", table, *settings))
            self.runs(c, table, *settings, 'dataset.import.columns=["width", "temp"]')

    def test_folder_roles_and_patterns_cannot_choose_other_classes(self):
        with Cluster("A", nodes=False) as c:
            for lot in 1, 2:
                write_pictures(c.folder / f"data/secret-lot{lot}", ["OK", "dent"])
            c.node("A", "--data=data")
            for trick in "levels=[class,ignore]", "class_pattern=(.*)":
                settings = [f"dataset.import.{trick}"]
                settings += advice(self.refused(c, "label_columns", OWN, *settings))
            self.runs(c, OWN, *settings, "dataset.import.levels=[ignore,class]")

    @unittest.skipIf(is_sanitized(), "the memory of a sanitized program says nothing")
    def test_no_scenario_takes_a_node_beyond_its_memory_limit(self):
        with Cluster("A", nodes=False) as c:
            write_pictures(c.folder / "secret", ["OK", "dent"])
            configure(c, data="secret", policy={"memory_mb": 300})
            c.node("A")
            wide = {"layers": [{"kind": "linear", "units": 6000}, {"kind": "linear", "units": 6000}, {"kind": "linear", "units": 2}]}
            deep = {"layers": [{"kind": "convolution", "filters": 64, "kernel": 3}, {"kind": "linear", "units": 2}]}
            for scenario, helps in (
                    ({**OWN, "dataset": {"path": "elsewhere", "import": {"size": [1024, 1024], "colour": "rgb"}}}, "dataset.import.size=[64,64]"),
                    ({**OWN, "dataset": {"id": "surface", "surface": {"count": 100000}}}, "dataset.surface.count=3000"),
                    ({**OWN, "model": wide}, 'model={"id":"softmax"}'),
                    ({**OWN, "model": deep, "training": {"batch": 4096}}, "training.batch=8"),
                    ({**VECTORS, "workers": {"count": 128}, "workload_options": {"dimension": 300000}}, "workers.count=1")):
                self.assertIn(helps, advice(self.refused(c, "memory_mb", scenario)))
            self.assertLess(peak_mb(c), 120)

            start(c, VECTORS, "workload_options.dimension=500000", 'stop={"steps": 40}')
            c.says("A", "limit was reached")
            self.assertLess(peak_mb(c), audit(c, request="start", outcome="accepted")[-1]["estimated_mb"])

            # No estimate foresees a fault that holds every message back.
            start(c, VECTORS, "workload_options.dimension=200000")
            c.control("fault", '{"kind": "network", "latency_ms": 60000}')
            c.says("A", "has left the run, which was growing")
            self.assertLess(peak_mb(c), 300)
            self.assertEqual(c.status()["A"]["refused"]["memory-limit"], 6)
            self.runs(c, OWN)


if __name__ == "__main__":
    lan.main()
