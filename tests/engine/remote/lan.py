# SPDX-License-Identifier: GPL-3.0-or-later
"""Simulates PCs as network namespaces on a user-space switch, or on the loopback if namespaces are not permitted."""
import csv
import fcntl
import heapq
import json
import os
import pathlib
import random
import select
import signal
import struct
import subprocess
import sys
import tempfile
import threading
import time
import unittest

PROGRAM = os.path.abspath(os.environ.get("GOSSIP_CLI", "build/release/bin/gossiplab-cli"))
HAS_NAMESPACES = "GOSSIP_OWN_NETWORK" in os.environ
os.environ["PATH"] += ":/usr/sbin:/sbin"


def enter_own_network():
    """Restarts the script with the right to create network namespaces, if the system allows that."""
    trial = "unshare -rn sh -c 'ip tuntap add mode tap && nsenter -t $$ -n true'"
    if not HAS_NAMESPACES and subprocess.run(trial, shell=True, capture_output=True).returncode == 0:
        os.execvpe("unshare", ["unshare", "-rn", sys.executable, "-B", *sys.argv], {**os.environ, "GOSSIP_OWN_NETWORK": "1"})


def main():
    """Runs the tests of the calling script."""
    enter_own_network()
    result = unittest.main(exit=False, verbosity=2, warnings="ignore").result
    for test, why in result.skipped:
        print(f"SKIP   : {test}: {why}")
    raise SystemExit(not result.wasSuccessful())


def until(condition, what, seconds=60):
    end = time.monotonic() + seconds
    while not (value := condition()):
        if time.monotonic() > end:
            raise AssertionError(f"waited in vain for {what}")
        time.sleep(0.02)
    return value


def rows(path):
    return list(csv.DictReader(path.read_text().split("\n")[:-1])) if path.exists() else []


def spawn(command, **how):
    return subprocess.Popen(["setpriv", "--pdeathsig", "KILL", *command], **how)


class Switch(threading.Thread):
    """A switch that delays and randomly drops packets. Each port has `mbps` up and down, with a queue of 50 ms."""

    def __init__(self):
        super().__init__(daemon=True)
        self.delay, self.loss, self.mbps = 0.0, 0.0, float("inf")
        self.cuts = set()  # (from, to)
        self.behind_nat = set()  # (from, to): requests for a TCP connection are dropped.
        self.capture = None  # Set this to a list to record every packet.
        self.ports, self.holders, self.is_on = {}, {}, True

    def plug(self, name):
        """Returns the prefix that runs a command on that PC."""
        if name not in self.holders:
            number = len(self.holders) + 1
            holder = spawn(["unshare", "-n", "sh", "-c", "echo; exec sleep 1d"], stdout=subprocess.PIPE)
            with holder.stdout:
                holder.stdout.readline()
            self.holders[name] = holder
            tap = os.open("/dev/net/tun", os.O_RDWR | os.O_NONBLOCK)
            device = f"lan{holder.pid}"  # Several switches may be at work.
            fcntl.ioctl(tap, 0x400454CA, struct.pack("16sH22x", device.encode(), 0x1002))  # TUNSETIFF: a TAP without a header
            subprocess.run(["ip", "link", "set", device, "netns", str(holder.pid), "name", "lan0"], check=True)
            subprocess.run([*self.plug(name), "ip", "-batch", "-"], check=True, text=True, input=(
                f"link set lo up\naddress add 10.9.0.{number}/24 broadcast + dev lan0\nlink set lan0 address 02:00:00:00:00:{number:02x} up\n"))
            self.ports = {**self.ports, number: (name, tap)}
        return ["nsenter", "-t", str(self.holders[name].pid), "-n"]

    def address(self, name):
        return f"10.9.0.{list(self.holders).index(name) + 1}"

    def run(self):
        chance, due, free, count = random.Random(1), [], {}, 0

        def served(line, at, packet):
            if (begin := max(at, free.get(line, 0))) - at < 0.05:
                free[line] = begin + 8e-6 * len(packet) / self.mbps
                return free[line]

        while self.is_on:
            ports = self.ports
            names = {tap: name for name, tap in ports.values()}
            for tap in select.select(names, [], [], max(0, due[0][0] - time.monotonic()) if due else 0.02)[0]:
                packet = os.read(tap, 2048)
                if self.capture is not None:
                    self.capture.append(packet)
                left = chance.random() >= self.loss and served((tap, "up"), time.monotonic(), packet)
                is_syn = packet[12:15] == b"\x08\x00\x45" and packet[23] == 6 and packet[47] & 0x12 == 0x02  # TCP over IPv4
                for name, to in [ports[packet[5]]] if packet[0] == 2 and packet[5] in ports else ports.values():
                    if is_syn and (names[tap], name) in self.behind_nat:
                        continue
                    if left and to != tap and (names[tap], name) not in self.cuts and (at := served(to, left + self.delay, packet)):
                        heapq.heappush(due, (at, count := count + 1, to, packet))
            while due and due[0][0] <= time.monotonic():
                os.write(*heapq.heappop(due)[2:])

    def close(self):
        self.is_on = False
        self.join()
        for name, tap in self.ports.values():
            os.close(tap)
            self.holders[name].kill()
            self.holders[name].wait()


class Cluster:
    """A cluster with one running node per member, in a temporary folder."""

    def __init__(self, names, lines=False, nodes=True):
        self.temporary = tempfile.TemporaryDirectory()
        self.folder = pathlib.Path(self.temporary.name)
        self.switch = Switch() if lines else None
        self.processes, self.ports = {}, {}
        if lines:
            self.switch.start()
        elif HAS_NAMESPACES:
            subprocess.run(["ip", "link", "set", "lo", "up"], check=True)
        self.call("cluster", "init", "plant.net", *names)
        for name in names if nodes else []:
            self.node(name)

    def __enter__(self):
        return self

    def __exit__(self, failure, *_):
        for process in self.processes.values():
            process.send_signal(signal.SIGKILL if failure else signal.SIGTERM)
        codes = {name: process.wait(60) for name, process in self.processes.items()}
        for log in sorted(self.folder.glob("*.log")) if failure or any(codes.values()) else []:
            print(f"--- {log.name}\n{log.read_text()[-6000:]}")
        if self.switch:
            self.switch.close()
        self.temporary.cleanup()
        assert failure or not any(codes.values()), f"exit codes {codes}"

    def on(self, pc):
        return [*(self.switch.plug(pc) if self.switch else []), PROGRAM]

    def finding(self):
        """Nodes are discovered by beacons on the switch, and otherwise through one node's address."""
        living = [f"--peers=127.0.0.1:{port}" for name, port in self.ports.items() if name in self.processes]
        return [] if self.switch else ["--no-beacon", *living[:1]]

    def call(self, *arguments, code=0):
        done = subprocess.run([*self.on("owner"), *arguments], cwd=self.folder, capture_output=True, text=True, timeout=600)
        assert done.returncode == code, f"{arguments}: exit {done.returncode}: {done.stderr}"
        return done.stderr if code else done.stdout

    def control(self, *arguments, code=0, member="plant.net/owner"):
        return self.call("cluster", *arguments, f"--join={member}.member", *self.finding(), code=code)

    def status(self):
        return json.loads(self.control("status", "--json"))

    def start(self, scenario, *settings, code=0, options=("--without-absent",)):
        if isinstance(scenario, dict):
            (self.folder / "scenario.json").write_text(json.dumps({"schema_version": 1, **scenario}))
            scenario = "scenario.json"
        until(lambda: all(pc["heard_ago_s"] is not None for name, pc in self.status().items() if name in self.processes), "all nodes")
        return self.control("start", scenario, *options, *(f"--set={each}" for each in settings), code=code)

    def launch(self, name, pc, *arguments, **environment):
        with open(self.folder / f"{name}.log", "w") as log:
            self.processes[name] = spawn([*self.on(pc), *arguments, "--threads=1", f"--out={name}"],
                                         cwd=self.folder, stdout=log, stderr=log, env={**os.environ, **environment})

    def node(self, name, *arguments, member=None, finding=None, **environment):
        self.launch(name, name, "cluster", "node", f"--join={member or name}.member", "--port=0", *(finding or self.finding()), *arguments, **environment)
        self.ports[name] = int(self.says(name, "\n").split("\n")[0].split()[-1])

    def observe(self, name="seen", *arguments):
        self.launch(name, "owner", "cluster", "observe", "--join=plant.net/owner.member", "--last", *self.finding(), *arguments)

    def says(self, name, words):
        return until(lambda: words in (log := (self.folder / f"{name}.log").read_text()) and log, f"{name} to say {words}")

    def kill(self, name):
        process = self.processes.pop(name)
        process.kill()
        process.wait()

    def table(self, name, file):
        """Reads from the run folder of an observer, or from a node's latest run."""
        return rows(max((self.folder / name).glob(f"**/{file}.csv"), default=self.folder / "none"))

    def records(self, name, condition, what):
        """Waits for a new row of metrics."""
        known = len(self.table(name, "metrics"))
        return until(lambda: next(filter(condition, self.table(name, "metrics")[known:]), None), f"{what} at {name}")

    def alive(self, name, workers):
        return self.records(name, lambda row: int(row["workers_alive"]) == workers, f"{workers} living workers")

    def result(self, name="seen", seconds=90):
        assert self.processes[name].wait(seconds) == 0
        del self.processes[name]
        summary = json.loads((self.folder / name / "summary.json").read_text())
        assert abs(sum(summary.get("sum_weights", {"": 1}).values()) - 1) < 1e-9, summary["sum_weights"]
        return summary

    def finish(self, name="seen"):
        self.control("stop")
        return self.result(name)

    def resident(self, name):
        return int(pathlib.Path(f"/proc/{self.processes[name].pid}/statm").read_text().split()[1]) * os.sysconf("SC_PAGE_SIZE")
