# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests runs on several PCs, each a real gossiplab-cli process. Usage: test_pcs.py [Class[.test]]"""
import collections
import json
import random
import signal
import socket
import struct
import threading
import time
import unittest

import lan
from lan import Cluster, needs_lines, until

VECTORS = {"workload": "averaging", "workers": {"count": 6, "step_ms": 10}, "protocol": {"id": "gosgd", "probability": 0.3},
           "stop": {"seconds": 600}, "recording": {"every_s": 0.1}, "evaluation": {"every_s": 0.3}}
LEARNING = {**VECTORS, "workload": "training", "dataset": {"id": "digits"}, "model": {"id": "softmax"}}


def above(column, least):
    return lambda row: row[column] != "" and float(row[column]) > least


def under_way(row):
    return int(row["messages_sent"]) - int(row["messages_delivered"]) - int(row["messages_lost"])


def halves(first, second):
    """Returns settings that give each of two PCs half of the digits, so that neither gets far alone."""
    return (f'workers.groups={{"{first}": [0, 2, 4], "{second}": [1, 3, 5]}}',
            f'dataset.partition={{"kind": "groups", "classes": {{"{first}": [0, 1, 2, 3, 4], "{second}": [5, 6, 7, 8, 9]}}}}')


def directions(c):
    """Returns the pairs of workers between which models have arrived."""
    return {(int(row["from"]), int(row["to"])) for row in c.table(c.leader, "exchanges") if int(row["delivered"])}


def write_images(folder, classes, side=16):
    """Writes images in which each class has its own bright band."""
    chance = random.Random(folder.name)
    for band, name in enumerate(classes):
        (folder / name).mkdir(parents=True)
        for number in range(40):
            pixels = bytes(chance.randrange(60) + 100 * (i // side // 4 == band) for i in range(side * side))
            (folder / name / f"{number}.pgm").write_bytes(b"P5 %d %d 255\n" % (side, side) + pixels)


class Runs(unittest.TestCase):
    def test_processors_that_lay_models_out_differently_learn_together(self):
        with Cluster("AB") as c:
            c.environments["B"] = {"ONEDNN_MAX_CPU_ISA": "SSE41"}
            c.start({**LEARNING, "model": {"id": "small-cnn"}}, *halves("A", "B"), "stop.target_accuracy=0.7")
            summary = c.result()
            self.assertEqual((summary["clock"], summary["stopped_by"]), ("distributed", "target_accuracy"))
            self.assertAlmostEqual(summary["sum_weights"]["living"], 1, 12)
            self.assertLessEqual({(0, 1), (1, 0)}, {(a % 2, b % 2) for a, b in directions(c)})
            b = json.loads((c.run / "cluster.json").read_text())["B"]
            self.assertEqual((b["workers"], b["state"]), ([1, 3, 5], "ended"))
            self.assertLessEqual(abs(b["clock_offset_ms"]), 2 * b["clock_error_ms"] + 50)
            c.assert_one_model()

    def test_protocols_that_send_parts_of_a_model_run_on_mixed_processors(self):
        for settings in (["protocol.id=update-gossip"], ["protocol.id=allreduce"], ["protocol.id=local-sgd"], ["protocol.id=diloco"],
                         ["protocol.id=gossip-pga"], ["protocol.id=sparse-broadcast"], ["network.compression=int8"]):
            with self.subTest(settings), Cluster("AB") as c:
                c.environments["B"] = {"ONEDNN_MAX_CPU_ISA": "SSE41"}
                c.start({**LEARNING, "model": {"id": "small-cnn"}}, *halves("A", "B"), "stop.target_accuracy=0.7", *settings)
                self.assertEqual(c.result()["stopped_by"], "target_accuracy")
                c.assert_one_model()

    @needs_lines
    def test_the_reported_traffic_is_what_the_network_cards_count(self):
        # With sparse updates of a small model, the payload is the least part of the traffic.
        for settings in ["protocol.id=update-gossip", "protocol.density=0.03"], ["protocol.id=allreduce", "workers.count=6"]:
            with self.subTest(settings), Cluster("ABC", lines=True) as c:
                c.start("lab-factories", "stop.seconds=12", *settings, "dataset.partition={}", "workers.groups={}", "workers.names=[]")
                before = sum(map(c.switch.sent_bytes, c.names))
                summary = c.result()
                counted = sum(map(c.switch.sent_bytes, c.names)) - before
                counted -= summary["final_averaging"]["bytes"]
                training, monitoring = summary["final"]["bytes_sent"], summary["monitoring_bytes"]
                print(f"\ntraining {training}, payload {summary['final']['payload_bytes']}, monitoring {monitoring}, cards {counted}")
                self.assertAlmostEqual((training + monitoring) / counted, 1, delta=0.25)
                heartbeats = 1800 * 3 * 2 * summary["final"]["time_s"]
                self.assertLess(monitoring - heartbeats, training + heartbeats)  # The charts cost less than all else.

    def test_round_robin_pushes_reach_every_pc_equally_often(self):
        with Cluster("ABC") as c:
            c.start({**LEARNING, "protocol": {"id": "gosgd-rr", "probability": 0.4}}, "workers.count=3", "stop.steps=900",
                    "network.compression=int8")
            summary = c.result()
            self.assertGreater(summary["final"]["test_accuracy"], 0.8)
            self.assertAlmostEqual(summary["sum_weights"]["living"], 1, 12)
            for sender in "012":
                first, second = (int(row["sent"]) for row in c.table("A", "exchanges") if row["from"] == sender)
                self.assertAlmostEqual(first, second, delta=3)  # A PC may be unreachable just as the run starts or ends.

    def test_one_run_follows_another_with_pairs_servers_and_rings(self):
        with Cluster("ABC") as c:
            for protocol, compression in (("ad-psgd", "bf16"), ("easgd", "none"), ("allreduce", "none"), ("sparse-broadcast", "none"),
                                          ("update-gossip", "int8")):
                c.start({**LEARNING, "protocol": {"id": protocol}}, "stop.steps=900", f"network.compression={compression}", out=protocol)
                final = c.result()["final"]
                self.assertGreater(final["test_accuracy"], 0.8)
                self.assertGreaterEqual(final["steps"], 900)
                self.assertAlmostEqual(final["messages_sent"], final["messages_delivered"] + final["messages_lost"], delta=12)  # The last replies may be in flight.
                c.assert_one_model()
            self.assertIn("one PC only", c.call("A", "run", "scenario.json", "--pcs=3", '--set=protocol={"id": "pooled"}', *c.listening(), code=2))

    def test_a_class_of_30_converges(self):
        with Cluster([f"pc{number:02}" for number in range(30)]) as c:
            c.start(VECTORS, "workers.count=30", "workers.step_ms=50", "evaluation.every_s=2", "recording.every_s=1", "stop.steps=6000")
            largest = max(map(c.resident, c.names))
            summary = c.result()
            self.assertEqual(summary["final"]["workers_alive"], 30)
            self.assertLess(summary["final"]["consensus_distance"], 1e-3)
            self.assertAlmostEqual(summary["sum_weights"]["living"], 1, 12)
            print(f"\n30 processes: at most {largest / 1e6:.0f} MB each, {summary['final']['steps'] / summary['final']['time_s']:.0f} of 600 steps/s")


class Failures(unittest.TestCase):
    def test_members_may_be_killed_and_return(self):
        with Cluster("ABC") as c:
            c.start({**VECTORS, "faults": [{"at_s": 3, "kind": "crash", "workers": [2]}]})
            c.alive("A", 6)
            c.kill("B")
            c.alive("A", 4)
            c.kill("C")
            c.records("A", above("steps", int(c.alive("A", 2)["steps"]) + 50), "steps of the last one")
            c.records("A", above("time_s", 3), "the time of the fault")
            for name in "BC":
                c.join(name, code="")
            c.records("A", above("time_s", float(c.alive("A", 5)["time_s"]) + 1), "gossip")  # B applies the fault that it has missed.
            summary = c.finish()
            self.assertEqual(summary["final"]["workers_alive"], 5)
            self.assertGreater(summary["sum_weights"]["vanished"], 0)
            self.assertLess(summary["final"]["consensus_distance"], 1e-2)  # The restarted workers received a model.
            self.assertLessEqual({("pc-silent", "B"), ("pc-up", "B"), ("crash", "2")}, {(e["kind"], e["subject"]) for e in c.table("A", "events")})
            c.says("C", "Run ended")
            self.assertIn("one PC's part", c.call("C", "export", str(c.part("C")), "r.pdf", code=2))

    def test_a_member_goes_on_from_its_checkpoint(self):
        with Cluster("AB") as c:
            c.start(LEARNING, "checkpoint.every_s=0.2", "protocol.probability=0")
            learned = c.records("A", above("worker_accuracy_min", 0.85), "learning")
            before = c.records("B", above("time_s", float(learned["time_s"]) + 1.5), "a checkpoint")
            c.kill("B")
            c.alive("A", 3)
            c.join("B", code="")
            c.alive("A", 6)
            self.assertGreater(float(c.records("A", above("test_accuracy", 0), "an evaluation")["worker_accuracy_min"]), 0.8)
            c.records("B", above("time_s", float(before["time_s"]) + 1), "more steps")
            c.finish()
            self.assertEqual(len(list(c.part("B").parent.glob("*/metrics.csv"))), 1)

    def test_the_members_finish_without_their_leader(self):
        with Cluster("ABC") as c:
            c.start(LEARNING, "stop.seconds=5")
            c.alive("A", 6)
            c.mark()
            c.kill("A")
            c.says("B", r"\bA\b.*\n")
            c.took("a member names its killed leader")
            c.assert_one_model("BC")
            self.assertGreater(json.loads((c.part("B") / "summary.json").read_text())["final"]["test_accuracy"], 0.8)

    def test_a_stopped_receiver_costs_no_weight(self, seconds=3):
        with Cluster("ABC") as c:
            c.start(VECTORS, "workload_options.dimension=1000000", "workers.count=3", "workers.step_ms=100", "evaluation.every_s=600", "nodes.dead_after_s=20")
            c.records("B", above("messages_delivered", 3), "exchanges")
            c.processes["C"].send_signal(signal.SIGSTOP)
            c.alive("B", 2)
            before = c.resident("B")
            time.sleep(seconds)  # Real time is under test: memory must not grow while the receiver is suspended.
            grown = c.resident("B") - before
            c.processes["C"].send_signal(signal.SIGCONT)
            for name in "BA":
                c.alive(name, 3)
            self.assertAlmostEqual(c.finish()["sum_weights"]["living"], 1, 12)
        self.memory = before, grown


class Proxy:
    """A man in the middle before the leader, which applies `mischief` to one encrypted frame, or to all."""

    def __init__(self, port):
        self.port, self.mischief, self.is_lasting, self.acts = port, None, False, 0
        self.door = socket.create_server(("127.0.0.1", 0))
        self.address = "127.0.0.1:%d" % self.door.getsockname()[1]
        self.hatch = socket.socket(type=socket.SOCK_DGRAM)
        self.hatch.bind(self.door.getsockname())
        for task in self.accept, self.pass_datagrams:
            threading.Thread(target=task, daemon=True).start()

    def pass_datagrams(self):
        leader, member = ("127.0.0.1", self.port), None
        while True:
            data, sender = self.hatch.recvfrom(2048)
            member = member if sender == leader else sender
            self.hatch.sendto(data, member if sender == leader else leader)

    def accept(self):
        while True:
            member = self.door.accept()[0]
            try:
                ends = member, socket.create_connection(("127.0.0.1", self.port))
            except OSError:  # The leader closes its port for a moment when it frees stuck connections.
                member.close()
                continue
            threading.Thread(target=self.carry, args=(*ends, True), daemon=True).start()
            threading.Thread(target=self.carry, args=(*ends[::-1], False), daemon=True).start()

    def carry(self, source, sink, is_to_leader):
        try:
            while data := source.recv(1 << 20):
                if is_to_leader and b"\x07MESSAGE" in data[:17] and (mischief := self.mischief):
                    data, self.mischief, self.acts = mischief(data), mischief if self.is_lasting else None, self.acts + 1
                sink.sendall(data)
            sink.shutdown(socket.SHUT_RDWR)
        except OSError:
            pass


class Attacks(unittest.TestCase):
    def start_through_proxy(self, c):
        c.invite(VECTORS)
        proxy = Proxy(c.port)
        c.join("B", f"--leader={proxy.address}")
        c.alive("A", 6)
        return proxy

    def test_what_is_altered_replayed_or_garbage_costs_nothing(self):
        with Cluster("AB") as c:
            proxy = self.start_through_proxy(c)
            for proxy.mischief in lambda data: data[:-1] + bytes([data[-1] ^ 1]), lambda data: data + data:
                until(lambda: proxy.mischief is None, "a frame to pass the proxy")
                time.sleep(2)  # Real time is under test: pushes would pile up meanwhile if the connection were stuck.
                until(lambda: all(under_way(c.table(name, "metrics")[-1]) < 30 for name in "AB"), "pushes to arrive again", 4)
            greeting = b"\xff" + bytes(8) + b"\x7f\x03\x01" + b"CURVE".ljust(52, b"\0")
            for garbage in (b"GET / HTTP/1.1\r\n\r\n", b"junk" * 999, greeting + b"\x04\x04junk", greeting + b"\x06" + struct.pack(">Q", 1 << 40),
                            greeting.replace(b"CURVE", b"NULL\0")):
                with socket.create_connection(("127.0.0.1", c.port)) as line, socket.socket(type=socket.SOCK_DGRAM) as datagrams:
                    line.sendall(garbage)
                    datagrams.sendto(garbage, ("127.0.0.1", c.port))
                    time.sleep(0.1)
            c.alive("A", 6)
            self.assertAlmostEqual(c.finish()["sum_weights"]["in_flight"], 0, 12)

    def test_connections_that_are_stuck_after_a_replay_do_not_pile_up(self):
        with Cluster("AB") as c:
            proxy = self.start_through_proxy(c)
            before, proxy.is_lasting, proxy.mischief = c.descriptors("A"), True, lambda data: data + data
            until(lambda: proxy.acts >= 20, "the replays")
            c.kill("B")
            until(lambda: c.descriptors("A") <= before, "the stuck connections to be freed")
            c.alive("A", 3)

    def test_idle_connections_neither_hide_the_leader_nor_use_up_its_descriptors(self):
        with Cluster("AB") as c:
            c.start(VECTORS)
            c.alive("A", 6)
            held, is_over = collections.deque(), threading.Event()

            def open_one(source):
                held.append(socket.create_connection(("127.0.0.1", c.port), source_address=(source, 0)))
                held[-1].send(b"\xff")
                if len(held) > 600:
                    held.popleft().close()

            def keep_opening():  # From the members' own address, which is the hardest case.
                while not is_over.wait(0.005):
                    open_one("127.0.0.1")

            for number in range(3000):
                open_one(f"127.0.1.{number % 200 + 1}")
            attack = threading.Thread(target=keep_opening)
            attack.start()
            try:
                c.join("C")
                c.says("C", "Joined A")
                for _ in range(10):
                    until(lambda: c.descriptors("A") < 350, "few descriptors", 3)
                    time.sleep(0.3)  # The attack is to last longer than it takes to miss a PC.
                self.assertNotIn("pc-silent", [row["kind"] for row in c.table("B", "events")])
            finally:
                is_over.set()
                attack.join()

            with socket.create_connection(("127.0.0.1", c.port), timeout=3) as line, self.assertRaises(ConnectionError):
                line.sendall(b"\xff" + bytes(8) + b"\x7f\x03\x01" + b"CURVE".ljust(52, b"\0") + b"\x06" + (4_000_000).to_bytes(8, "big"))
                for _ in range(50):  # A handshake that would hold 4 MB is cut off before its end.
                    line.sendall(bytes(70_000))
                    time.sleep(0.04)
            until(lambda: c.descriptors("A") < 100, "the rest to time out")
            for line in held:
                line.close()


@needs_lines
class Lines(unittest.TestCase):
    def test_halves_of_a_cut_go_on_and_merge(self):
        with Cluster("LABCD", lines=True) as c:
            c.switch.delay, c.switch.loss, c.switch.mbps = 0.02, 0.01, 100
            c.start(LEARNING, "workers.count=4", 'nodes.hosts={"A": [0], "B": [1], "C": [2], "D": [3]}')
            c.alive("L", 4)
            c.switch.cuts = {(a, b) for a in "AB" for b in "CD"}  # Blocking one direction is enough.
            for name in "AC":
                c.records(name, above("messages_delivered", int(c.alive(name, 2)["messages_delivered"]) + 5), "exchanges")
            until(lambda: {"0+1", "2+3"} <= {row["group"] for row in c.table("L", "groups")}, "two islands")
            until(lambda: "pc-cut" in [row["kind"] for row in c.table("L", "events")], "the cut to be recorded")
            c.switch.cuts = set()
            for name in "ABCD":
                c.alive(name, 4)
            summary = c.finish()
            self.assertAlmostEqual(summary["sum_weights"]["living"], 1, 12)
            self.assertTrue(summary["mean_model_could_exist"])
            ledger = c.table("L", "ledger")
            self.assertGreater(len(ledger), 2)
            for row in ledger:
                self.assertAlmostEqual(sum(float(row[key]) for key in ("living", "in_flight", "given_up", "vanished")), 1, 5)
                self.assertGreater(float(row["in_flight"]), -1e-12)


class Long(unittest.TestCase):
    def test_a_receiver_is_stopped_for_half_a_minute(self):
        Failures.test_a_stopped_receiver_costs_no_weight(self, 30)
        print("sender with a stopped receiver: %.0f MB, then %+.0f MB" % tuple(each / 1e6 for each in self.memory))
        self.assertLess(self.memory[1], 40e6)  # 45 pushes of 4 MB were addressed to the stopped node.

    @needs_lines
    def test_two_plants_over_bad_lines_ends_as_in_one_process(self):
        def told(what, summary):
            final = summary["final"]
            print(f"{what}: {final['test_accuracy']:.4f} after {final['time_s']:.0f} s, 80 % after {summary['time_to_target_s']} s, "
                  f"{final['bytes_sent'] / 1e6:.0f} MB, {final['messages_lost']} of {final['messages_sent']} lost", flush=True)
            return final["test_accuracy"]

        with Cluster("A") as c:
            alone = [told(f"one process, seed {seed}", json.loads(c.call(
                "A", "run", "two-plants", "--json", "--set=clock=simulated", "--set=evaluation.every_s=5", f"--seed={seed}"))) for seed in (1, 2, 3)]
        for count in 2, 4, 8:
            with self.subTest(count), Cluster("ABCDEFGH"[:count], lines=True) as c:
                c.switch.delay, c.switch.loss, c.switch.mbps = 0.02, 0.01, 100
                c.start("two-plants", "evaluation.every_s=5")
                self.assertGreaterEqual(told(f"{count} processes", c.result(seconds=600)), min(alone) - (max(alone) - min(alone)))


if __name__ == "__main__":
    lan.main()
