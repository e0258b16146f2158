#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs the guided demo's races again, and checks that resources/demo/races.json still describes them."""

import json
import os
import tempfile
import unittest
from pathlib import Path

from demo_races import GOSSIP, RACES, measure


class DemoRaces(unittest.TestCase):
    def test_the_races_end_as_the_demo_says(self):
        # Another processor rounds differently, which changes a single race as another seed would. So only the means must agree.
        for network, shown in json.loads(RACES.read_text()).items():
            with self.subTest(network), tempfile.TemporaryDirectory() as folder:
                measured = measure(os.environ["GOSSIP_CLI"], shown["set"], Path(folder) / network)
                print(network, "is identical" if measured == shown else "differs", flush=True)
                seconds = {}
                for name, old in shown["protocols"].items():
                    new = measured["protocols"][name]
                    seconds[name] = new["times_to_accuracy"][-1][0]
                    # The curves end at the same accuracy, but need not begin at the same.
                    for (was, level), (now, _) in zip(reversed(old["times_to_accuracy"]), reversed(new["times_to_accuracy"])):
                        self.assertAlmostEqual(was, now, delta=old["margin_s"] + new["margin_s"], msg=f"{name} at {level}")
                for rival, duel in shown["against"].items():
                    if duel["winner"]:
                        self.assertEqual(min(GOSSIP, rival, key=seconds.get), duel["winner"])


if __name__ == "__main__":
    unittest.main()
