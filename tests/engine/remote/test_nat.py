# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests sites behind NAT, which accept no connections, with real processes. Usage: test_nat.py [Class[.test]]"""
import json
import unittest

import lan
from lan import Cluster, until
from test_pcs import LEARNING, above, needs_lines


@needs_lines
class Nat(unittest.TestCase):
    def start_nodes(self, c):
        """Starts A, which all can reach, and B and C behind NAT."""
        c.switch.behind_nat, c.switch.delay = {"B", "C", "owner"}, 0.005
        c.node("A", finding=["--no-beacon"])
        c.finding = lambda: ["--no-beacon", f"--peers={c.switch.address('A')}:{c.ports['A']}"]
        c.node("B")
        c.node("C")

    def test_two_sites_train_together_through_a_node_outside_the_run(self):
        with Cluster("ABC", lines=True, nodes=False) as c:
            self.start_nodes(c)
            c.start(LEARNING, "workers.count=2", 'nodes.hosts={"B": [0], "C": [1]}', 'workers.groups={"B": [0], "C": [1]}',
                    'dataset.partition={"kind": "groups", "classes": {"B": [0, 1, 2, 3, 4], "C": [5, 6, 7, 8, 9]}}')
            self.assertRegex(c.control("status"), r"\nA .* 10\.9\.0\.\d+ .*\nB .* via A .*\nC .* via A ")
            c.observe()
            c.records("seen", above("worker_accuracy_min", 0.7), "each site to know the other's classes")
            summary = c.finish()
            self.assertAlmostEqual(summary["sum_weights"]["living"], 1, 12)
            self.assertEqual({row["from"] for row in c.table("seen", "exchanges") if int(row["delivered"])}, {"0", "1"})
            self.assertTrue((c.folder / "seen/model.onnx").exists())
            b = json.loads((c.folder / "seen/cluster.json").read_text())["B"]
            self.assertEqual((b["state"], b["relay"], b["refused"]), ("ended", "A", {}))

    def test_the_relay_may_restart_and_direct_connections_take_over(self):
        with Cluster("ABC", lines=True, nodes=False) as c:
            self.start_nodes(c)
            c.start(LEARNING, "workers.count=2", 'nodes.hosts={"B": [0], "C": [1]}')
            c.alive("B", 2)
            c.kill("A")
            c.alive("B", 1)
            c.launch("A", "A", "cluster", "node", "--join=A.member", f"--port={c.ports['A']}", "--no-beacon")
            c.observe()
            c.alive("B", 2)
            c.alive("seen", 2)
            c.switch.behind_nat = set()
            until(lambda: all(pc["host"] for pc in c.status().values()), "direct connections")
            self.assertAlmostEqual(c.finish()["sum_weights"]["living"], 1, 12)


if __name__ == "__main__":
    lan.main()
