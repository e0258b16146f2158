# SPDX-License-Identifier: GPL-3.0-or-later
"""Trains a Windows node under Wine with a Linux node. tests/app/test_wine.sh runs it."""
import os
import signal
import unittest

from lan import Cluster
from test_pcs import LEARNING


class MixedCluster(Cluster):
    """The PCs in `windows` run the program in GOSSIP_WINDOWS_CLI."""

    def __init__(self, names, windows):
        self.windows = windows
        super().__init__(names)

    def on(self, pc):
        return ["wine", os.environ["GOSSIP_WINDOWS_CLI"]] if pc in self.windows else super().on(pc)


class WindowsNode(unittest.TestCase):
    def check(self, *windows):
        """Each node has half of the classes, so neither reaches the target alone. B connects to A."""
        with MixedCluster("AB", windows) as c:
            c.start({**LEARNING, "model": {"id": "small-cnn"}}, 'workers.groups={"A": [0, 2, 4], "B": [1, 3, 5]}', "stop.target_accuracy=0.8",
                    'dataset.partition={"kind": "groups", "classes": {"A": [0, 1, 2, 3, 4], "B": [5, 6, 7, 8, 9]}}')
            c.observe()
            self.assertEqual(c.result()["stopped_by"], "target_accuracy")
            directions = {(int(row["from"]) % 2, int(row["to"]) % 2) for row in c.table("seen", "exchanges") if int(row["delivered"])}
            self.assertLessEqual({(0, 1), (1, 0)}, directions)
            for name in "AB":
                c.says(name, "target accuracy was reached")
            while c.processes:
                _, process = c.processes.popitem()
                process.send_signal(signal.SIGINT)  # Wine turns it into Ctrl+C.
                self.assertEqual(process.wait(60), 0)

    def test_it_accepts_a_linux_node_and_owner(self):
        self.check("A")

    def test_it_joins_a_linux_node_under_a_windows_owner(self):
        self.check("B", "owner")


if __name__ == "__main__":
    unittest.main()
