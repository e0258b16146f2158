# SPDX-License-Identifier: GPL-3.0-or-later
"""Lets a Windows PC under Wine join a Linux leader, and the reverse. tests/app/test_wine.sh runs it."""
import os
import pathlib
import shutil
import unittest

from lan import Cluster
from test_pcs import LEARNING, directions, halves
from test_site_study import begin_study, study_results, write_tables


class MixedCluster(Cluster):
    """The PC `windows` runs the program in GOSSIP_WINDOWS_CLI."""

    def __init__(self, windows):
        super().__init__("AB")
        self.windows = windows
        shutil.rmtree(self.state(windows), ignore_errors=True)

    def state(self, pc):
        prefix = pathlib.Path(os.environ.get("WINEPREFIX", pathlib.Path.home() / ".wine"))
        return next(prefix.glob("drive_c/users/*/AppData/Local")) / "gossiplab/pcs" if pc == self.windows else super().state(pc)

    def program(self, pc):
        return ["wine", os.environ["GOSSIP_WINDOWS_CLI"]] if pc == self.windows else super().program(pc)


class WindowsNode(unittest.TestCase):
    def check(self, windows):
        with MixedCluster(windows) as c:
            write_tables(c, has_test_set=True)
            begin_study(c)
            study_results(c)
            c.start({**LEARNING, "model": {"id": "small-cnn"}}, *halves("A", "B"), "stop.target_accuracy=0.8")
            self.assertEqual(c.result()["stopped_by"], "target_accuracy")
            self.assertLessEqual({(0, 1), (1, 0)}, {(a % 2, b % 2) for a, b in directions(c)})
            c.assert_one_model()
            # Other users cannot read the key. Wine grants the owner's rights to the file's group as well.
            self.assertEqual((c.state(windows) / "membership.json").stat().st_mode & 0o007, 0)

    def test_it_joins_a_linux_leader(self):
        self.check("B")

    def test_it_leads_a_linux_member(self):
        self.check("A")


if __name__ == "__main__":
    unittest.main()  # In a network namespace, Wine's server would open the sockets outside of it.
