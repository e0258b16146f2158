# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests invitations and revocations with real processes, also from an old backup. Usage: test_members.py [Class[.test]]"""
import json
import shutil
import unittest

import lan
from lan import Cluster, until

VECTORS = {"workload": "averaging", "workers": {"count": 2, "step_ms": 50}, "stop": {"seconds": 600}}


class Plant(Cluster):
    """A cluster whose member files are carried to folders of their own, so that lists spread only over the network."""

    def __init__(self, names, **options):
        super().__init__(names, nodes=False, **options)
        self.carry(*names)
        shutil.copytree(self.folder / "plant.net", self.folder / "safe/backup")

    def carry(self, *names):
        for name in names:
            (self.folder / f"pc-{name}").mkdir()
            shutil.move(self.folder / f"{name}.member", self.folder / f"pc-{name}/own.member")

    def file(self, name):
        return json.loads((self.folder / f"pc-{name}/own.member").read_text())

    def listed(self, name):
        return {each["name"]: not each["revoked"] for each in self.file(name)["members"]["list"]["members"]}

    def run_node(self, name, *arguments):
        self.node(name, *arguments, member=f"pc-{name}/own")

    def invite(self, name, *arguments, offline=False):
        said = self.call("cluster", "invite", name, *arguments, *(["--no-beacon"] if offline else self.finding()))
        self.carry(name)
        return said

    def revoke(self, name, code=0):
        return self.call("cluster", "revoke", name, *self.finding(), code=code)

    def restore_backup(self):
        shutil.rmtree(self.folder / "plant.net")
        shutil.copytree(self.folder / "safe/backup", self.folder / "plant.net")


class Members(unittest.TestCase):
    def test_an_old_backup_catches_up_before_it_revokes_or_invites(self):
        with Plant("AB") as c:
            c.run_node("A")
            self.assertIn('confirmed the new list of members: "A"', c.invite("C"))
            c.restore_backup()
            self.assertRegex(c.revoke("C"), 'C is revoked.\n.*confirmed.*: "A"\nNot reached: "B"\\.')
            c.restore_backup()
            c.invite("visitor", "--roles=observer")
            self.assertEqual(c.listed("A"), {"owner": True, "A": True, "B": True, "C": False, "visitor": True})
            self.assertNotEqual(c.file("visitor")["secret_key"], c.file("C")["secret_key"])
            self.assertIn("role controller", c.control("stop", member="pc-B/own", code=2))

    def test_lists_that_fork_while_no_node_answers_are_merged(self):
        with Plant("AB") as c:
            self.assertIn("No node has confirmed", c.revoke("B", code=1))
            self.assertIn("No node was reached", c.invite("C"))
            c.run_node("A")
            c.run_node("C")  # A does not know its key, and C brings the list.
            until(lambda: c.listed("A") == {"owner": True, "A": True, "B": False, "C": True}, "A to take the list")
            c.restore_backup()
            c.invite("D", offline=True)
            self.assertNotEqual(c.file("D")["secret_key"], c.file("C")["secret_key"])
            c.run_node("D")
            c.says("A", "have diverged")
            self.assertFalse(c.listed("A")["B"])
            self.assertIn("have been merged", c.control("status"))
            merged = {"owner": True, "A": True, "B": False, "C": True, "D": True}
            until(lambda: all(c.listed(name) == merged for name in "ACD"), "all to hold the merged list")

    def test_the_owner_stops_the_run_of_a_revoked_member(self):
        with Plant("AB") as c:
            c.run_node("A")
            c.run_node("B")
            c.invite("D", "--roles=controller")
            (c.folder / "run.json").write_text(json.dumps({"schema_version": 1, **VECTORS}))
            c.control("start", "run.json", '--set=nodes.hosts={"A": [0], "B": [1]}', member="pc-D/own")
            c.says("B", "Taking part")
            c.kill("B")
            c.revoke("D")
            c.run_node("B")
            c.says("B", "D, which started it, is no longer a member")
            c.control("stop")
            c.start(VECTORS)
            c.says("B", "Taking part")

    @unittest.skipUnless(lan.HAS_NAMESPACES, "no right to make network namespaces")
    def test_a_backup_that_knows_no_node_finds_them_by_their_beacons(self):
        with Plant("", lines=True) as c:
            c.invite("A", offline=True)
            c.run_node("A")
            c.restore_backup()
            self.assertEqual(c.status()["A"]["state"], "idle")


if __name__ == "__main__":
    lan.main()
