# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests real PCs behind firewalls and NAT, on IPv6, and on networks that change. Usage: test_networks.py [Class[.test]]"""
import os
import unittest

import lan
from lan import TCP, UDP, Cluster, needs_lines
from test_pcs import LEARNING, VECTORS, above, directions, halves


@needs_lines
class Networks(unittest.TestCase):
    def test_only_the_leader_needs_an_open_port(self):
        with Cluster("ABC", lines=True) as c:
            c.switch.firewall("BC")
            c.invite(LEARNING, "workers.count=3", "stop.steps=900")
            c.mark()
            for name in "BC":
                c.join(name)
            for name in "BC":
                c.says(name, "Joined A")
            c.took("PCs behind firewalls join with the address")
            self.assertGreater(c.result()["final"]["test_accuracy"], 0.8)
            self.assertEqual(directions(c), {(0, 1), (1, 0), (0, 2), (2, 0)})
            c.assert_one_model()

    def test_a_pc_behind_nat_joins_with_the_address_and_reaches_all(self):
        with Cluster("ABC", lines=True) as c:
            c.switch.put_behind_nat("C")
            c.switch.delay = 0.005
            c.invite(LEARNING, *halves("B", "C"), 'nodes.hosts={"B": [0, 2, 4], "C": [1, 3, 5]}')
            address = c.says("A", r"Address: (\S+)\s")[1]
            c.join("B")
            c.mark()
            c.join("C")
            c.says("C", "(?s)Enter the address.*--leader")
            c.took("a PC behind NAT is asked for the leader's address")
            c.stop("C")
            c.mark()
            c.join("C", f"--leader={address}")
            c.says("C", "Joined A")
            c.took("it joins with the address")
            c.records("A", above("worker_accuracy_min", 0.7), "each site to know the other's classes")
            c.kill("C")
            c.alive("A", 3)
            c.join("C", code="")  # It has kept the address.
            c.alive("A", 6)
            c.finish()

    def test_a_blocked_leader_is_named_until_it_is_opened(self):
        for blocked, words in ((TCP, UDP), "leader’s firewall.*47800"), ((TCP,), "leader at 10.9.0.1 .*firewall.*TCP port 47800"):
            with self.subTest(blocked), Cluster("AB", lines=True) as c:
                c.switch.firewall("A", blocked)
                c.switch.firewall("B")
                c.invite(VECTORS)
                c.mark()
                c.join("B")
                c.says("B", words)
                c.took(f"a leader that blocks {'only TCP' if blocked == (TCP,) else 'everything'} is named")
                c.mark()
                c.switch.firewall("A", ())
                c.says("B", "Joined A")
                c.took("the PC joins after the leader's firewall was opened")
                c.alive("A", 6)

    def test_gossip_does_without_a_link_and_all_reduce_names_it(self):
        with Cluster("ABC", lines=True) as c:
            c.switch.cuts = {("B", "C"), ("C", "B")}
            c.start(LEARNING, "stop.steps=900")
            summary = c.result()
            self.assertGreater(summary["final"]["test_accuracy"], 0.8)
            self.assertAlmostEqual(summary["sum_weights"]["living"], 1, 12)
            c.assert_one_model()
            c.mark()
            c.invite({**LEARNING, "protocol": {"id": "allreduce"}}, out="refused")
            c.says("A", r"gossiplab-cli: .*(\bB\b.*\bC\b|\bC\b.*\bB\b)")
            c.took("all-reduce is refused, naming the pair")
            c.ends("A", 1)

    @unittest.skipUnless(os.path.exists("/proc/net/if_inet6"), "this system has no IPv6")
    def test_ipv6_alone_is_enough(self):
        with Cluster("ABC", lines=True) as c:
            for pc, address in ("A", "fd77:1::2"), ("B", "fd77:1::1234:5678:9abc:def0"), ("C", "fd77:1::9"):
                c.switch.ip(pc, "address flush dev lan0", f"address add {address}/64 dev lan0 nodad")
            (c.home("C") / "hosts").write_text("fd77:1::2 six.example\n")
            own_hosts = ["unshare", "-m", "sh", "-c", 'mount --bind hosts /etc/hosts && exec "$@"', "-"]
            c.program = lambda pc: [*own_hosts * (pc == "C"), lan.PROGRAM]
            c.invite(VECTORS)
            c.join("B", "--leader=" + c.says("A", r"Address: (\S+)\s")[1])
            c.join("C", "--leader=six.example")
            c.says("B", "Run began")
            c.alive("B", 6)  # A has passed on C's address.

    def test_pcs_find_each_other_when_their_network_comes_late_and_when_it_changes(self):
        with Cluster("ABC", lines=True) as c:
            current = {}

            def heals(what, **addresses):
                c.mark()
                for pc, address in addresses.items():
                    c.switch.move(pc, address)
                # B may connect again so soon that it has nothing to report.
                current.update(addresses)
                lan.until(lambda: c.switch.has_connection("B", current["B"], current["A"]), "B to connect to A")
                delivered = int(c.alive("A", 6)["messages_delivered"])
                c.records("A", lambda row: row["workers_alive"] == "6" and int(row["messages_delivered"]) > delivered + 20, "exchanges")
                c.alive("B", 6)
                c.took(what, limit=60)  # The next broadcast may be half a minute away.

            c.switch.firewall("B", (TCP,))
            for pc in "AB":
                c.switch.ip(pc, "address flush dev lan0")
            c.invite(VECTORS)
            for name in "BC":
                c.join(name)
            c.says("B", "No leader answers")
            heals("PCs whose network comes late begin their run", A="10.9.0.11", B="10.9.0.12")
            heals("a member's address has changed", B="10.9.0.22")
            heals("the leader's address has changed", A="10.9.0.31")
            heals("the leader has got a member's address", B="10.9.0.42", A="10.9.0.22")
            self.assertAlmostEqual(c.finish()["sum_weights"]["living"], 1, 12)


if __name__ == "__main__":
    lan.main()
