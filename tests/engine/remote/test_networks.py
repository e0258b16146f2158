# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests real gossiplab-cli nodes on IPv6, on networks that come late or change, and among strangers."""
import collections
import json
import os
import socket
import subprocess
import threading
import time
import unittest

import lan
from lan import Cluster, until
from test_pcs import VECTORS, Proxy


def ip(c, pc, *commands):
    subprocess.run([*c.switch.plug(pc), "ip", "-batch", "-"], input="\n".join(commands) + "\n", text=True, check=True)


def hosts(c, *options, prefix=()):
    """Returns the address of each node that the owner hears."""
    done = subprocess.run([*prefix, *c.on("owner"), "cluster", "status", "--join=plant.net/owner.member", *options, "--json"],
                          cwd=c.folder, capture_output=True, text=True)
    return {name: pc["host"] for name, pc in json.loads(done.stdout or "{}").items() if pc["heard_ago_s"] is not None}


@unittest.skipUnless(lan.HAS_NAMESPACES, "no right to make network namespaces")
class Networks(unittest.TestCase):
    @unittest.skipUnless(os.path.exists("/proc/net/if_inet6"), "this system has no IPv6")
    def test_ipv6_alone_is_enough(self):
        with Cluster("AB", lines=True, nodes=False) as c:
            expected = {"A": "fd77:1::2", "B": "fd77:1::1234:5678:9abc:def0"}
            for pc, address in {**expected, "owner": "fd77:1::9"}.items():
                ip(c, pc, "address flush dev lan0", f"address add {address}/64 dev lan0 nodad")
            c.launch("A", "A", "cluster", "node", "--join=A.member")  # It listens on the default port.
            c.node("B", finding=["--no-beacon", "--peers=fd77:1::2"])
            (c.folder / "hosts").write_text("fd77:1::2 six.example\n")
            own_hosts = ["unshare", "-m", "sh", "-c", 'mount --bind hosts /etc/hosts && exec "$@"', "-"]
            for address in "[fd77:1::2]:47800", "six.example":  # A passes on B's address.
                until(lambda: hosts(c, "--no-beacon", f"--peers={address}", prefix=own_hosts) == expected, address)
            heading, *table = c.control("status").splitlines()  # A is found by its beacon.
            self.assertEqual([row[heading.index("Address"):heading.index("Workers")].strip() for row in table], list(expected.values()))
            c.start(VECTORS)
            c.alive("B", 6)

    def test_nodes_are_found_when_their_network_comes_late_and_when_it_changes(self):
        with Cluster("AB", lines=True, nodes=False) as c:
            for pc in "AB":
                ip(c, pc, "address flush dev lan0")
            c.node("A")
            c.node("B", "--interface=late0")
            c.says("B", "late0 is not up")
            ip(c, "A", "address add 10.9.0.11/24 dev lan0")
            ip(c, "B", "link set lan0 down", "link set lan0 name late0 up", "address add 10.9.0.12/24 dev late0")
            until(lambda: hosts(c) == {"A": "10.9.0.11", "B": "10.9.0.12"}, "both nodes")
            c.start(VECTORS)
            c.alive("A", 6)
            ip(c, "B", "address flush dev late0", "address add 10.9.0.22/24 dev late0")
            ip(c, "A", "address flush dev lan0", "address add 10.9.0.12/24 dev lan0")  # This was B's address.
            ip(c, "owner", "neighbor flush dev lan0")
            until(lambda: hosts(c) == {"A": "10.9.0.12", "B": "10.9.0.22"}, "the new addresses")
            delivered = int(c.alive("A", 6)["messages_delivered"])
            c.records("A", lambda row: row["workers_alive"] == "6" and int(row["messages_delivered"]) > delivered + 20, "exchanges")

            ip(c, "B", "address add 10.8.0.1/32 dev lo")
            listening = subprocess.check_output([*c.switch.plug("B"), "cat", "/proc/net/tcp", "/proc/net/tcp6"], text=True)
            bound = {line.split()[1].split(":")[0] for line in listening.splitlines() if line.split()[3] == "0A"}
            self.assertFalse(bound & {"0100080A", "0" * 8, "0" * 32}, "B listens beyond its interface")


class Strangers(unittest.TestCase):
    def test_idle_connections_neither_hide_a_node_nor_use_up_its_descriptors(self):
        with Cluster("AB") as c:
            c.start(VECTORS)
            c.alive("A", 6)
            held, is_over = collections.deque(), threading.Event()

            def open_one(source):
                held.append(socket.create_connection(("127.0.0.1", c.ports["A"]), source_address=(source, 0)))
                held[-1].send(b"\xff")
                if len(held) > 600:
                    held.popleft().close()

            def keep_opening():  # From the members' own address, which is the hardest case.
                while not is_over.wait(0.005):
                    open_one("127.0.0.1")

            def refused(reason):
                return c.status()["A"]["refused"].get(reason, 0)

            for number in range(3000):
                open_one(f"127.0.1.{number % 200 + 1}")
            attack = threading.Thread(target=keep_opening)
            attack.start()
            try:
                until(lambda: refused("idle") > 300, "the strangers to be counted")
                for _ in range(5):
                    self.assertEqual(c.status()["A"]["state"], "running")
                    until(lambda: len(os.listdir(f"/proc/{c.processes['A'].pid}/fd")) < 350, "few descriptors", 3)
                    time.sleep(0.3)  # The attack is to last longer than it takes to miss a node.
                self.assertNotIn("pc-silent", [row["kind"] for row in c.table("B", "events")])
            finally:
                is_over.set()
                attack.join()

            with socket.create_connection(("127.0.0.1", c.ports["A"])) as line:  # A handshake that would hold 4 MB.
                line.sendall(b"\xff" + bytes(8) + b"\x7f\x03\x01" + b"CURVE".ljust(52, b"\0") + b"\x06" + (4_000_000).to_bytes(8, "big"))
                line.sendall(bytes(70_000))
                until(lambda: refused("oversized"), "the large handshake to be refused")
            until(lambda: len(os.listdir(f"/proc/{c.processes['A'].pid}/fd")) < 100, "the rest to time out")
            for line in held:
                line.close()

    def test_connections_that_are_stuck_after_a_replay_do_not_pile_up(self):
        class ReplayingProxy(Proxy):
            mischief = property(lambda self: lambda data: data + data, lambda self, _: None)

        with Cluster("A") as c:
            def descriptors():
                return len(os.listdir(f"/proc/{c.processes['A'].pid}/fd"))

            before, proxies = descriptors(), [ReplayingProxy(c.ports["A"]) for _ in range(10)]
            peers = ",".join(f"127.0.0.1:{proxy.door.getsockname()[1]}" for proxy in proxies)
            c.call("cluster", "invite", "B")
            c.node("B", finding=["--no-beacon", f"--peers={peers}"])
            until(lambda: c.status()["A"]["refused"].get("replayed", 0) >= 10, "the replays")
            c.kill("B")
            until(lambda: descriptors() <= before + 3, "the stuck connections to be freed")
            self.assertEqual(c.status()["A"]["state"], "idle")


if __name__ == "__main__":
    lan.main()
