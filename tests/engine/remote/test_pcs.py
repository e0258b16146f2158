# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests a cluster of several PCs, each a real gossiplab-cli process. Usage: test_pcs.py [Class[.test]]"""
import json
import os
import random
import shutil
import signal
import socket
import struct
import threading
import time
import unittest

import lan
from lan import Cluster, until

VECTORS = {"workload": "averaging", "workers": {"count": 6, "step_ms": 10}, "protocol": {"id": "gosgd", "probability": 0.3},
           "stop": {"seconds": 600}, "recording": {"every_s": 0.1}, "evaluation": {"every_s": 0.3}}
LEARNING = {**VECTORS, "workload": "training", "dataset": {"id": "digits"}, "model": {"id": "softmax"}}
needs_lines = unittest.skipUnless(lan.HAS_NAMESPACES, "no right to make network namespaces")


def above(column, least):
    return lambda row: row[column] != "" and float(row[column]) > least


def under_way(row):
    return int(row["messages_sent"]) - int(row["messages_delivered"]) - int(row["messages_lost"])


def write_pictures(folder, classes, brightness=0, side=16):
    """Writes images in which each class has its own bright band. Returns the pixels of all images."""
    chance, pictures = random.Random(folder.name), []
    for band, name in enumerate(classes):
        (folder / name).mkdir(parents=True)
        for number in range(40):
            pictures.append(bytes(brightness + chance.randrange(60) + 100 * (i // side // 4 == band) for i in range(side * side)))
            (folder / name / f"secret-lot-{number}.pgm").write_bytes(b"P5 %d %d 255\n" % (side, side) + pictures[-1])
    return pictures


class Runs(unittest.TestCase):
    def test_processors_that_lay_models_out_differently_learn_together(self):
        with Cluster("AB", nodes=False) as c:
            c.node("A")
            c.node("B", ONEDNN_MAX_CPU_ISA="SSE41")
            c.start({**LEARNING, "model": {"id": "small-cnn"}}, 'workers.groups={"A": [0, 2, 4], "B": [1, 3, 5]}', "stop.target_accuracy=0.7",
                    'dataset.partition={"kind": "groups", "classes": {"A": [0, 1, 2, 3, 4], "B": [5, 6, 7, 8, 9]}}')
            c.observe()
            summary = c.result()
            self.assertEqual((summary["clock"], summary["stopped_by"]), ("distributed", "target_accuracy"))
            self.assertAlmostEqual(summary["sum_weights"]["living"], 1, 12)
            self.assertGreater(sum(int(row["delivered"]) for row in c.table("seen", "exchanges") if (int(row["from"]) + int(row["to"])) % 2), 0)
            b = json.loads((c.folder / "seen/cluster.json").read_text())["B"]
            self.assertEqual((b["workers"], b["refused"], b["state"]), ([1, 3, 5], {}, "ended"))
            self.assertLessEqual(abs(b["clock_offset_ms"]), 2 * b["clock_error_ms"] + 50)
            for name in ("model.onnx", "model.onnx.json", "model.onnx.py"):
                self.assertTrue((c.folder / "seen" / name).exists(), name)
            c.says("B", "target accuracy was reached")

    def test_round_robin_pushes_reach_every_node_equally_often(self):
        with Cluster("ABC") as c:
            c.start({**LEARNING, "protocol": {"id": "gosgd-rr", "probability": 0.4}}, "workers.count=3", "stop.steps=900",
                    "network.compression=int8")
            c.observe()
            summary = c.result()
            self.assertGreater(summary["final"]["test_accuracy"], 0.8)
            self.assertAlmostEqual(summary["sum_weights"]["living"], 1, 12)
            for sender in "012":
                first, second = (int(row["sent"]) for row in c.table("seen", "exchanges") if row["from"] == sender)
                self.assertAlmostEqual(first, second, delta=3)  # A node may be unreachable just as the run starts or ends.

    def test_one_run_follows_another_with_pairs_servers_and_rings(self):
        with Cluster("ABC") as c:
            for protocol, compression in (("ad-psgd", "bf16"), ("easgd", "none"), ("allreduce", "none"), ("sparse-broadcast", "none"),
                                          ("update-gossip", "int8")):
                c.start({**LEARNING, "protocol": {"id": protocol}}, "stop.steps=900", f"network.compression={compression}")
                c.observe(protocol)
                final = c.result(protocol)["final"]
                self.assertGreater(final["test_accuracy"], 0.8)
                self.assertGreaterEqual(final["steps"], 900)
                self.assertAlmostEqual(final["messages_sent"], final["messages_delivered"] + final["messages_lost"], delta=12)  # The last replies may be in flight.
            self.assertIn("one PC only", c.start({**LEARNING, "protocol": {"id": "pooled"}}, code=2))

    def test_without_models_for_observers_owners_evaluate(self):
        with Cluster("AB") as c:
            c.start(LEARNING, "nodes.evaluation=local")
            c.observe()
            row = c.records("seen", above("worker_accuracy_min", 0.8), "learning")
            self.assertGreaterEqual(float(row["test_accuracy"]), float(row["worker_accuracy_min"]))
            self.assertEqual(row["averaged_model_accuracy"], "")
            c.records("A", above("consensus_distance", 0), "a sketched distance")
            self.assertIn("another run", c.start(LEARNING, code=2))
            c.finish()
            self.assertFalse((c.folder / "seen/model.onnx").exists())

    def test_own_data_have_to_fit(self):
        with Cluster("AB", nodes=False) as c:
            own = {**LEARNING, "dataset": {"path": "a"}}
            write_pictures(c.folder / "a", ["OK", "dent"])
            write_pictures(c.folder / "classes", ["OK", "scratch"])
            (c.folder / "secret-empty").mkdir()
            c.node("A", "--data=a")
            for data, words in ("classes", "scratch.*dent"), ("secret-empty", "B cannot read"):
                c.node("B", f"--data={data}")
                self.assertRegex(refusal := c.start(own, code=2), words)
                self.assertNotIn("secret", refusal)
                c.kill("B")
            c.start(own, "nodes.min_peers=1")
            c.node("B", "--data=classes")
            c.says("B", "The classes differ")
            self.assertEqual(c.status()["B"]["state"], "refused")

    def test_plants_that_see_different_defects_learn_all_that_are_listed(self):
        with Cluster("AB", nodes=False) as c:
            for folder, lacks in ("a", ["dent"]), ("b", ["OK", "scratch"]), ("all", []):
                write_pictures(c.folder / folder, ["OK", "dent", "scratch"])
                for name in lacks:
                    shutil.rmtree(c.folder / folder / name)
            (c.folder / "node.json").write_text('{"data": "a"}')
            c.node("A")
            c.node("B", "--data=b")
            own = {**LEARNING, "dataset": {"path": "a"}}
            c.start(own, 'dataset.classes=["OK", "dent"]', code=2)
            c.says("A", 'also has the class "scratch"')
            c.start(own, 'dataset.classes=["scratch", "OK", "dent"]', "stop.steps=900")
            c.observe("seen", "--data=all")
            self.assertGreater(c.result()["final"]["test_accuracy"], 0.9)


class Failures(unittest.TestCase):
    def test_anybody_may_be_killed(self):
        with Cluster("ABC") as c:
            c.start(VECTORS)
            c.observe("first")
            c.alive("first", 6)
            c.kill("first")
            c.kill("A")
            self.assertEqual(c.status()["A"]["state"], "silent")  # Even for a client that has never heard from it.
            c.control("fault", '{"kind": "crash", "workers": [0]}')
            c.observe()
            c.alive("seen", 4)
            c.kill("B")
            c.records("seen", above("steps", int(c.alive("seen", 2)["steps"]) + 50), "steps of the last one")
            c.node("A")
            c.node("B")
            c.alive("seen", 5)  # A returning node applies the commands that it missed.
            summary = c.finish()
            self.assertEqual(summary["final"]["workers_alive"], 5)
            self.assertGreater(summary["sum_weights"]["vanished"], 0)
            self.assertIn("one PC's part", c.call("export", str(next((c.folder / "C").glob("untitled*"))), "r.pdf", code=2))
            c.says("seen", "Recording began")
            c.observe("afterwards")
            self.assertEqual(c.result("afterwards")["sum_weights"], summary["sum_weights"])
            self.assertLess(summary["final"]["consensus_distance"], 1e-2)  # The restarted workers received a model.
            self.assertLessEqual({("pc-silent", "B"), ("pc-up", "B"), ("crash", "0")}, {(e["kind"], e["subject"]) for e in c.table("seen", "events")})

    def test_all_go_on_from_their_checkpoints(self):
        with Cluster("AB") as c:
            c.start(LEARNING, "checkpoint.every_s=0.2")
            learnt = c.records("A", above("worker_accuracy_min", 0.85), "learning")
            c.records("B", above("time_s", float(learnt["time_s"]) + 1.5), "a checkpoint")
            c.observe("before")
            c.alive("before", 6)
            c.kill("A")
            c.kill("B")
            c.says("before", "--resume")
            c.kill("before")
            c.node("A", "--resume")
            c.node("B", "--resume")
            c.observe()
            first = c.records("seen", above("test_accuracy", 0), "an evaluation")
            self.assertGreater(float(first["test_accuracy"]), 0.8)
            self.assertGreater(int(first["steps"]), int(learnt["steps"]))
            c.alive("seen", 6)
            c.finish()
            self.assertEqual(len(list((c.folder / "A").glob("*/metrics.csv"))), 1)

    def test_a_stopped_receiver_costs_no_weight(self, seconds=3):
        with Cluster("ABC") as c:
            c.start(VECTORS, "workload_options.dimension=1000000", "workers.count=3", "workers.step_ms=100", "evaluation.every_s=600", "nodes.dead_after_s=20")
            c.records("A", above("messages_delivered", 3), "exchanges")
            c.processes["C"].send_signal(signal.SIGSTOP)
            c.alive("A", 2)
            before = c.resident("A")
            time.sleep(seconds)  # Real time is under test: memory must not grow while the receiver is suspended.
            grown = c.resident("A") - before
            c.processes["C"].send_signal(signal.SIGCONT)
            c.alive("A", 3)
            c.observe()
            c.alive("seen", 3)
            self.assertAlmostEqual(c.finish()["sum_weights"]["living"], 1, 12)
        self.memory = before, grown


class Proxy:
    """A man-in-the-middle proxy for a node, which applies `mischief` to one encrypted frame."""

    def __init__(self, port):
        self.port, self.mischief, self.door = port, None, socket.create_server(("127.0.0.1", 0))
        threading.Thread(target=self.accept, daemon=True).start()

    def accept(self):
        while True:
            try:
                ends = self.door.accept()[0], socket.create_connection(("127.0.0.1", self.port))
            except OSError:
                return
            threading.Thread(target=self.carry, args=(*ends, True), daemon=True).start()
            threading.Thread(target=self.carry, args=(*ends[::-1], False), daemon=True).start()

    def carry(self, source, sink, is_to_node):
        try:
            while data := source.recv(1 << 20):
                if is_to_node and b"\x07MESSAGE" in data[:17] and (mischief := self.mischief):
                    data, self.mischief = mischief(data), None
                sink.sendall(data)
            sink.shutdown(socket.SHUT_RDWR)
        except OSError:
            pass


class Attacks(unittest.TestCase):
    def refusals(self, c, why):
        return c.status()["A"]["refused"].get(why, 0)

    def test_strangers_doubles_and_the_revoked_stay_out(self):
        with Cluster("AB") as c:
            c.start(VECTORS)
            c.call("cluster", "invite", "guest", "--roles=observer", *c.finding())
            self.assertIn("role controller", c.control("stop", member="guest", code=2))
            c.node("double", member="B")
            c.says("double", "Two nodes use")
            c.kill("double")
            self.assertIn("not a valid PC name", c.call("cluster", "init", "other.net", "X", "my pc", code=2))  # It must leave no file behind.
            c.call("cluster", "init", "other.net", "X")
            c.node("X")
            c.says("X", "is not a member of other")
            c.kill("X")
            until(lambda: self.refusals(c, "unreadable"), "the stranger to be counted")
            c.alive("A", 6)
            c.call("cluster", "revoke", "B", "--net=plant.net", *c.finding())
            c.alive("A", 3)
            c.says("B", "was rejected by")
            until(lambda: self.refusals(c, "revoked"), "it to be counted")
            self.assertIn('"revoked": true', (c.folder / "A.member").read_text())

    def test_who_calls_a_revoked_pc_is_not_told_that_it_was_revoked_itself(self):
        with Cluster("AB") as c:  # B was given A's address
            until(lambda: c.status()["B"]["state"] == "idle", "B")
            c.call("cluster", "revoke", "A", "--net=plant.net", "--no-beacon", f"--peers=127.0.0.1:{c.ports['B']}")
            self.assertNotIn("B was rejected by", c.says("B", "is not a member of plant"))

    def test_what_is_altered_replayed_or_rubbish_is_counted_and_costs_nothing(self):
        with Cluster("AB") as c:
            c.start(VECTORS)
            for why, mischief in ("unreadable", lambda data: data[:-1] + bytes([data[-1] ^ 1])), ("replayed", lambda data: data + data):
                proxy = Proxy(c.ports["A"])
                c.kill("B")
                c.node("B", finding=["--no-beacon", f"--peers=localhost:{proxy.door.getsockname()[1]}"])
                c.alive("A", 6)
                before, proxy.mischief = self.refusals(c, why), mischief
                until(lambda: self.refusals(c, why) > before, why)
                time.sleep(2)  # Real time is under test: pushes would pile up meanwhile if the connection were stuck.
                until(lambda: all(under_way(c.table(name, "metrics")[-1]) < 30 for name in "AB"), "pushes to arrive again", 4)
            greeting = b"\xff" + bytes(8) + b"\x7f\x03\x01" + b"CURVE".ljust(52, b"\0")
            before = self.refusals(c, "unreadable")
            for rubbish in b"GET / HTTP/1.1\r\n\r\n", b"junk" * 999, greeting + b"\x04\x04junk", greeting + b"\x06" + struct.pack(">Q", 1 << 40), greeting.replace(b"CURVE", b"NULL\0"):
                with socket.create_connection(("127.0.0.1", c.ports["A"])) as line:
                    line.sendall(rubbish)
                    time.sleep(0.1)
            until(lambda: self.refusals(c, "unreadable") >= before + 5, "rubbish to be counted", 20)
            idle = [socket.create_connection(("127.0.0.1", c.ports["A"])) for _ in range(600)]
            until(lambda: len(os.listdir(f"/proc/{c.processes['A'].pid}/fd")) < 400, "idle strangers to be shown out", 3)
            del idle
            c.observe()
            c.alive("seen", 6)
            self.assertAlmostEqual(c.finish()["sum_weights"]["in_flight"], 0, 12)


@needs_lines
class Lines(unittest.TestCase):
    def test_halves_of_a_cut_go_on_and_merge(self):
        with Cluster("ABCD", lines=True) as c:
            c.switch.delay, c.switch.loss, c.switch.mbps = 0.02, 0.01, 100
            c.start(LEARNING, "workers.count=4")
            c.observe()
            c.alive("seen", 4)
            c.switch.cuts = {(a, b) for a in "AB" for b in "CD"}  # Blocking one direction is enough.
            for name in "AC":
                c.records(name, above("messages_delivered", int(c.alive(name, 2)["messages_delivered"]) + 5), "exchanges")
            until(lambda: {"0+1", "2+3"} <= {row["group"] for row in c.table("seen", "groups")}, "two islands")
            c.says("seen", "pc-cut")
            c.switch.cuts = set()
            for name in "ABCD":
                c.alive(name, 4)
            summary = c.finish()
            self.assertAlmostEqual(summary["sum_weights"]["living"], 1, 12)
            self.assertTrue(summary["mean_model_could_exist"])
            ledger = c.table("seen", "ledger")
            self.assertGreater(len(ledger), 2)
            for row in ledger:
                self.assertAlmostEqual(sum(float(row[key]) for key in ("living", "in_flight", "given_up", "vanished")), 1, 5)
                self.assertGreater(float(row["in_flight"]), -1e-12)

    def test_nothing_can_be_read_on_the_line(self):
        with Cluster("AB", lines=True, nodes=False) as c:
            c.switch.capture, pictures = [], []
            for name, brightness in ("A", 0), ("B", 80):
                pictures += write_pictures(c.folder / f"secret-{name}", ["flawless", "scratched"], brightness)
                c.node(name, f"--data=secret-{name}")
            c.start({**LEARNING, "dataset": {"path": "secret-A"}}, "stop.steps=600")
            c.observe("seen", "--data=secret-B")
            self.assertGreater(c.result()["final"]["test_accuracy"], 0.9)
            traffic = b"".join(c.switch.capture)
            self.assertIn(b"CURVE", traffic)
            for plain in b"secret", b"scratched", b"schema_version", b"GossipLab", *(picture[:16] for picture in pictures):
                self.assertFalse(plain in traffic, plain)


class Long(unittest.TestCase):
    def test_a_receiver_is_stopped_for_half_a_minute(self):
        Failures.test_a_stopped_receiver_costs_no_weight(self, 30)
        print("sender with a stopped receiver: %.0f MB, then %+.0f MB" % tuple(each / 1e6 for each in self.memory))
        self.assertLess(self.memory[1], 40e6)  # 45 pushes of 4 MB were addressed to the stopped node.

    def test_24_processes(self):
        names = [f"pc{number:02}" for number in range(24)]
        with Cluster(names) as c:
            c.start(VECTORS, "workers.count=24", "workers.step_ms=50", "evaluation.every_s=2", "recording.every_s=1", "stop.steps=4800")
            c.observe()
            summary = c.result()
            self.assertEqual(summary["final"]["workers_alive"], 24)
            self.assertLess(summary["final"]["consensus_distance"], 1e-3)
            self.assertAlmostEqual(summary["sum_weights"]["living"], 1, 12)
            print(f"24 processes: at most {max(map(c.resident, names)) / 1e6:.0f} MB each, {summary['final']['steps'] / summary['final']['time_s']:.0f} of 480 steps/s")
            self.assertEqual([pc["refused"] for pc in c.status().values()][1:], [{}] * 23)  # The first node was found by trying keys, which it counts.

    @needs_lines
    def test_two_plants_over_bad_lines_ends_as_in_one_process(self):
        def told(what, summary):
            final = summary["final"]
            print(f"{what}: {final['test_accuracy']:.4f} after {final['time_s']:.0f} s, 80 % after {summary['time_to_target_s']} s, "
                  f"{final['bytes_sent'] / 1e6:.0f} MB, {final['messages_lost']} of {final['messages_sent']} lost", flush=True)
            return final["test_accuracy"]

        with Cluster("") as c:
            alone = [told(f"one process, seed {seed}", json.loads(c.call(
                "run", "two-plants", "--json", "--set=clock=simulated", "--set=evaluation.every_s=5", f"--seed={seed}"))) for seed in (1, 2, 3)]
        for count in 2, 4, 8:
            with self.subTest(count), Cluster("ABCDEFGH"[:count], lines=True) as c:
                c.switch.delay, c.switch.loss, c.switch.mbps = 0.02, 0.01, 100
                c.observe()
                c.start("two-plants", "evaluation.every_s=5")
                self.assertGreaterEqual(told(f"{count} processes", c.result(seconds=600)), min(alone) - (max(alone) - min(alone)))


if __name__ == "__main__":
    lan.main()
