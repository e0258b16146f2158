# SPDX-License-Identifier: GPL-3.0-or-later
"""Simulates PCs as network namespaces on a user-space switch, or on the loopback if namespaces are not permitted."""
import collections
import contextlib
import csv
import fcntl
import heapq
import json
import os
import pathlib
import random
import re
import select
import signal
import socket
import struct
import subprocess
import sys
import tempfile
import threading
import time
import unittest

PROGRAM = os.path.abspath(os.environ.get("GOSSIP_CLI", "build/release/bin/gossiplab-cli"))
HAS_NAMESPACES = "GOSSIP_OWN_NETWORK" in os.environ
ARP, IPV4, TCP, UDP = b"\x08\x06", b"\x08\x00\x45", 6, 17
os.environ["PATH"] += ":/usr/sbin:/sbin"
needs_lines = unittest.skipUnless(HAS_NAMESPACES, "no right to make network namespaces")


def enter_own_network():
    """Restarts the script with the right to create network namespaces and to mount disks, if the system allows that."""
    trial = "unshare -rnm sh -c 'ip tuntap add mode tap && nsenter -t $$ -n true'"
    if not HAS_NAMESPACES and subprocess.run(trial, shell=True, capture_output=True).returncode == 0:
        os.execvpe("unshare", ["unshare", "-rnm", sys.executable, "-B", *sys.argv], {**os.environ, "GOSSIP_OWN_NETWORK": "1"})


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
    return list(csv.DictReader(path.read_text(encoding="utf-8-sig").split("\n")[:-1])) if path.exists() else []


def spawn(command, **how):
    return subprocess.Popen(["setpriv", "--pdeathsig", "KILL", *command], **how)


class Switch(threading.Thread):
    """A switch that delays and randomly drops packets. Each port has `mbps` up and down, with a queue of 50 ms."""

    def __init__(self):
        super().__init__(daemon=True)
        self.delay, self.loss, self.mbps = 0.0, 0.0, float("inf")
        self.mtu = 1500  # Larger packets vanish, as in a tunnel that does not tell the sender.
        self.cuts = set()  # (from, to)
        self.observers = set()  # The PCs whose packets are neither delayed nor dropped.
        self.firewalls = {}  # The protocols in which each PC receives only answers.
        self.translations = {}  # The private and the public address of each PC behind NAT.
        self.flows = set()  # The addresses and ports of the answers that datagrams have asked for.
        self.carried = collections.Counter()  # The bytes of unicast packets, by the PCs at both ends.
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
            self.ip(name, "link set lo up", f"address add 10.9.0.{number}/24 broadcast + dev lan0", f"link set lan0 address 02:00:00:00:00:{number:02x} up")
            self.ports = {**self.ports, number: (name, tap)}
        return ["nsenter", "-t", str(self.holders[name].pid), "-n"]

    def ip(self, name, *commands):
        subprocess.run([*self.plug(name), "ip", "-batch", "-"], input="\n".join(commands) + "\n", text=True, check=True)

    def move(self, name, address):
        self.ip(name, "address flush dev lan0", f"address add {address}/24 broadcast + dev lan0")

    def has_connection(self, name, source, destination):
        return bool(subprocess.check_output([*self.plug(name), "ss", "-Htn", "state", "established", "src", source, "dst", destination]))

    def address(self, name):
        self.plug(name)
        return f"10.9.0.{list(self.holders).index(name) + 1}"

    def firewall(self, names, protocols=(TCP, UDP)):
        self.firewalls = {**self.firewalls, **dict.fromkeys(names, protocols)}

    def put_behind_nat(self, name):
        """Gives the PC a network of its own. Both addresses have the same checksum, so no packet needs a new one."""
        public = socket.inet_aton(self.address(name))
        private = bytes([192, 168, 73, 96 + public[3]])
        self.move(name, socket.inet_ntoa(private))
        self.ip(name, "route add default dev lan0")
        self.translations[name] = private, public
        self.firewall([name])

    def sent_bytes(self, name):
        """Returns the counter of the PC's network card."""
        lines = pathlib.Path(f"/proc/{self.holders[name].pid}/net/dev").read_text().splitlines()
        return int(next(line for line in lines if "lan0:" in line).split(":")[1].split()[8])

    def cable(self, name):
        """Returns the cuts that unplug a PC."""
        return {pair for other in self.holders if other != name for pair in ((name, other), (other, name))}

    def sent(self, packet, sender):
        """Returns the packet as it leaves the sender's firewall and router, or None."""
        if sender in self.translations:
            if packet[0] & 1 and packet[12:14] != ARP:  # A router passes no broadcast.
                return None
            at = 28 if packet[12:14] == ARP else 26
            packet = packet[:at] + self.translations[sender][1] + packet[at + 4:]
        if packet[12:15] == IPV4 and packet[23] == UDP:
            # As in Linux, an answer must come from the address that was asked. The answer to a broadcast does not.
            self.flows.add(packet[30:34] + packet[26:30] + packet[36:38] + packet[34:36])
        return packet

    def received(self, packet, receiver):
        """Returns the packet as it has passed the receiver's firewall and router, or None."""
        if (blocked := self.firewalls.get(receiver)) and packet[12:14] != ARP:
            if packet[12:15] != IPV4:
                return None
            is_request = {TCP: packet[47:48] and packet[47] & 0x12 == 0x02, UDP: packet[26:38] not in self.flows}  # SYN without ACK
            if packet[23] in blocked and is_request[packet[23]]:
                return None
        if receiver in self.translations:
            at, (private, public) = 38 if packet[12:14] == ARP else 30, self.translations[receiver]
            return packet[:at] + private + packet[at + 4:] if packet[at:at + 4] == public else None
        return packet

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
                packet = self.sent(packet, names[tap])
                if not packet or len(packet) - 14 > self.mtu:
                    continue
                is_unicast = packet[0] == 2 and packet[5] in ports
                receivers = [ports[packet[5]]] if is_unicast else ports.values()
                if is_unicast:
                    self.carried[names[tap], receivers[0][0]] += len(packet)
                if names[tap] in self.observers or (is_unicast and receivers[0][0] in self.observers):
                    for _, to in receivers:
                        if to != tap:
                            os.write(to, packet)
                    continue
                if not (left := chance.random() >= self.loss and served((tap, "up"), time.monotonic(), packet)):
                    continue
                for name, to in receivers:
                    arrived = to != tap and (names[tap], name) not in self.cuts and self.received(packet, name)
                    if arrived and (at := served(to, left + self.delay, packet)):
                        heapq.heappush(due, (at, count := count + 1, to, arrived))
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
    """PCs that each have a folder of their own within a temporary one. The first leads."""

    def __init__(self, names, lines=False):
        self.temporary = tempfile.TemporaryDirectory()
        self.folder = pathlib.Path(self.temporary.name)
        self.names, self.leader = list(names), names[0]
        self.switch = Switch() if lines else None
        self.environments = {}  # What differs for some PCs.
        self.disks = []  # The mount points of small_disk().
        self.processes, self.marks, self.code = {}, {}, None
        if lines:
            self.switch.start()
            for name in names:
                self.switch.plug(name)
        elif HAS_NAMESPACES:
            subprocess.run(["ip", "link", "set", "lo", "up"], check=True)
        with socket.create_server(("", 0)) as probe:
            self.port = probe.getsockname()[1]  # The leader's on the loopback, where the usual one may be taken.
        self.mark()

    def __enter__(self):
        return self

    def __exit__(self, failure, *_):
        for process in self.processes.values():
            process.send_signal(signal.SIGKILL if failure else signal.SIGINT)
        codes = {name: process.wait(60) for name, process in self.processes.items()}
        has_failed = failure or any(code not in ((0, 130) if name == self.leader else (0,)) for name, code in codes.items())
        for log in sorted(self.folder.glob("*.log")) if has_failed else []:
            print(f"--- {log.name}\n{log.read_text()[-6000:]}")
        if self.switch:
            self.switch.close()
        for disk in self.disks:
            subprocess.run(["umount", "--lazy", disk], check=True)
        self.temporary.cleanup()
        assert failure or not has_failed, f"exit codes {codes}"

    def home(self, pc):
        (self.folder / pc).mkdir(exist_ok=True)
        return self.folder / pc

    def small_disk(self, pc):
        """Puts the PC's folder, which must still be empty, on a disk of its own."""
        subprocess.run(["mount", "-t", "tmpfs", "-o", "size=8m", "disk", self.home(pc)], check=True)
        self.disks.append(self.home(pc))

    def fill_disk(self, pc):
        assert self.home(pc) in self.disks
        with contextlib.suppress(OSError), open(self.home(pc) / "filler", "ab", buffering=0) as filler:
            while True:
                filler.write(bytes(1 << 20))

    def free_disk(self, pc):
        (self.home(pc) / "filler").unlink()

    def state(self, pc):
        return self.home(pc) / "gossiplab/pcs"

    def program(self, pc):
        return [PROGRAM]

    def spawn(self, pc, arguments, **how):
        own = {"XDG_DATA_HOME": str(self.home(pc)), "XDG_CACHE_HOME": str(self.home(pc) / "cache"), **self.environments.get(pc, {})}
        return spawn([*(self.switch.plug(pc) if self.switch else []), *self.program(pc), *arguments],
                     cwd=self.home(pc), env={**os.environ, **own}, stdin=subprocess.DEVNULL, **how)

    def call(self, pc, *arguments, code=0):
        """Runs a command to its end. Returns its output or, if it is expected to fail, its messages on one line."""
        process = self.spawn(pc, arguments, stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True)
        out, err = process.communicate(timeout=600)
        assert process.returncode == code, f"{arguments}: exit {process.returncode}: {err}"
        return " ".join(err.split()) if code else out

    def launch(self, pc, *arguments):
        assert pc not in self.processes, f"{pc} is still running"
        with open(self.folder / f"{pc}.log", "a") as log:
            self.marks[pc] = log.tell()
            self.processes[pc] = self.spawn(pc, [*arguments, "--threads=1"], stdout=log, stderr=log)

    def listening(self):
        return [] if self.switch else [f"--port={self.port}"]

    def lead(self, *arguments, pcs=None):
        self.launch(self.leader, *arguments, f"--pcs={pcs or len(self.names)}", f"--name={self.leader}", *self.listening())
        self.code = self.says(self.leader, r"Code: (\S+)\s")[1]

    def join(self, pc, *arguments, code=None):
        """Uses the leader's first code, unless `code` is another one or empty.

        On the loopback the PC gets the leader's address, because a broadcast would leave this computer. On the switch
        the code has to be enough, unless the PC's firewall drops the answers to its broadcasts.
        """
        code = self.code if code is None else code
        needs_address = code and "--leader" not in str(arguments)
        finding = [] if self.switch else ["--port=0"]
        if needs_address and not self.switch:
            finding.append(f"--leader=127.0.0.1:{self.port}")
        elif needs_address and UDP in self.switch.firewalls.get(pc, ()) and pc not in self.switch.translations:
            finding.append(f"--leader={self.switch.address(self.leader)}")
        self.launch(pc, "join", *([code] if code else []), f"--name={pc}", *finding, *arguments)

    def invite(self, scenario, *settings, out="run", pcs=None):
        """Lets the leader wait for the PCs of a run."""
        if isinstance(scenario, dict):
            (self.home(self.leader) / "scenario.json").write_text(json.dumps({"schema_version": 1, **scenario}))
            scenario = "scenario.json"
        self.run = self.home(self.leader) / out
        self.lead("run", scenario, f"--out={out}", "--quiet", *(f"--set={each}" for each in settings), pcs=pcs)

    def start(self, scenario, *settings, out="run"):
        """Starts a run on all PCs. Those that are running already return to the leader by themselves."""
        self.mark()
        self.invite(scenario, *settings, out=out)
        for name in self.names:
            if name not in self.processes:
                self.join(name)
        for name in self.names[1:]:
            self.says(name, "Run began")

    def mark(self):
        """From now on, says() looks only at new output, and took() counts from here."""
        self.marks = {log.stem: log.stat().st_size for log in self.folder.glob("*.log")}
        self.marked_at = time.monotonic()

    def log(self, pc):
        return (self.folder / f"{pc}.log").read_bytes()[self.marks.get(pc, 0):].decode(errors="replace")

    def says(self, pc, pattern, seconds=60):
        def found():
            has_ended = pc not in self.processes or self.processes[pc].poll() is not None
            match = re.search(pattern, self.log(pc))
            assert match or not has_ended, f"{pc} has ended without saying {pattern}"
            return match
        return until(found, f"{pc} to say {pattern}", seconds)

    def took(self, what, limit=30):
        """Prints how long a trouble took to heal or to be explained. The aim is 15 s, but the test's PC may be busy."""
        seconds = time.monotonic() - self.marked_at
        print(f"\n{seconds:5.1f} s: {what}", flush=True)
        assert seconds < limit, f"{what} took too long"

    def ends(self, pc, code=0, seconds=90):
        assert (actual := self.processes[pc].wait(seconds)) == code, f"{pc}: exit {actual}"
        del self.processes[pc]

    def kill(self, pc):
        self.processes[pc].kill()
        self.ends(pc, -signal.SIGKILL)

    def stop(self, pc):
        self.processes[pc].send_signal(signal.SIGINT)
        self.ends(pc, 130 if pc == self.leader else 0)

    def part(self, pc):
        """Returns the folder with a PC's own part of its latest run."""
        return max(self.state(pc).glob("runs/*/"), key=os.path.getmtime, default=self.folder / "none")

    def table(self, pc, file):
        """Reads from the leader's record of the whole run, or from a member's part."""
        return rows((self.run if pc == self.leader else self.part(pc)) / f"{file}.csv")

    def records(self, pc, condition, what):
        """Waits for a new row of metrics."""
        known = len(self.table(pc, "metrics"))
        return until(lambda: next(filter(condition, self.table(pc, "metrics")[known:]), None), f"{what} at {pc}")

    def alive(self, pc, workers):
        return self.records(pc, lambda row: int(row["workers_alive"]) == workers, f"{workers} living workers")

    def summary(self):
        summary = json.loads((self.run / "summary.json").read_text())
        assert abs(sum(summary.get("sum_weights", {"": 1}).values()) - 1) < 1e-9, summary["sum_weights"]
        return summary

    def result(self, seconds=90):
        self.ends(self.leader, seconds=seconds)
        return self.summary()

    def finish(self):
        self.stop(self.leader)
        return self.summary()

    def assert_one_model(self, names=None):
        """Checks that the PCs have ended their run with the same model, to which all of them have contributed."""
        names = names or self.names
        for name in set(names) - {self.leader}:
            self.says(name, "Run ended")
        folders = [self.part(name) for name in names] + [self.run] * (self.leader in names)
        assert len({(folder / "model.onnx").read_bytes() for folder in folders}) == 1, "the models differ"
        contributors = {site["name"] for site in json.loads((folders[0] / "sites.json").read_text())["sites"] if site["contributed"]}
        assert contributors == set(names), f"the model has {contributors}"

    def resident(self, pc):
        return int(pathlib.Path(f"/proc/{self.processes[pc].pid}/statm").read_text().split()[1]) * os.sysconf("SC_PAGE_SIZE")

    def descriptors(self, pc):
        return len(os.listdir(f"/proc/{self.processes[pc].pid}/fd"))
