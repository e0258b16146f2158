# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests a site behind NAT, to which the other site cannot connect, with real processes. Usage: test_nat.py [Class[.test]]"""
import json
import unittest

import lan
from lan import Cluster
from test_pcs import LEARNING, above, needs_lines


@needs_lines
class Nat(unittest.TestCase):
    def test_it_is_enough_if_one_of_two_sites_can_connect(self):
        with Cluster("BC", lines=True, nodes=False) as c:
            c.switch.behind_nat, c.switch.delay = {("C", "B")}, 0.005
            c.node("B")
            c.node("C")
            c.start(LEARNING, "workers.count=2", 'nodes.hosts={"B": [0], "C": [1]}', 'workers.groups={"B": [0], "C": [1]}',
                    'dataset.partition={"kind": "groups", "classes": {"B": [0, 1, 2, 3, 4], "C": [5, 6, 7, 8, 9]}}')
            c.observe()
            c.records("seen", above("worker_accuracy_min", 0.7), "each site to know the other's classes")
            summary = c.finish()
            self.assertAlmostEqual(summary["sum_weights"]["living"], 1, 12)
            self.assertEqual({row["from"] for row in c.table("seen", "exchanges") if int(row["delivered"])}, {"0", "1"})
            self.assertTrue((c.folder / "seen/model.onnx").exists())
            b = json.loads((c.folder / "seen/cluster.json").read_text())["B"]
            self.assertEqual((b["state"], b["refused"]), ("ended", {}))


if __name__ == "__main__":
    lan.main()
