# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs `predict --watch` as a process: its output, kills at random moments, and what it costs. Linux only."""
import csv
import os
import pathlib
import random
import signal
import subprocess
import tempfile
import threading
import time
import unittest

CLI = os.environ["GOSSIP_CLI"]
PATIENCE_S = 240
DRAW = random.Random(1)
GOOD, DEFECT = (bytes(base + value // 2 for value in range(256)) for base in (20, 120))


def run(*arguments, code=0):
    ended = subprocess.run([CLI, *arguments], capture_output=True, text=True, timeout=PATIENCE_S)
    assert ended.returncode == code, (arguments, ended.returncode, ended.stderr)
    return ended.stderr if code else ended.stdout


def save(path, brightness=GOOD):
    path = pathlib.Path(path)
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_bytes(b"P5 32 32 255\n" + DRAW.randbytes(32 * 32).translate(brightness))


def text_of(path):
    return pathlib.Path(path).read_text(encoding="utf-8-sig") if os.path.exists(path) else ""


def wait_until(condition):
    deadline = time.monotonic() + PATIENCE_S
    while not condition():
        assert time.monotonic() < deadline, "the condition never held"
        time.sleep(0.02)


def setUpModule():
    folder = tempfile.TemporaryDirectory()
    unittest.addModuleCleanup(folder.cleanup)
    os.chdir(folder.name)
    for number in range(40):
        save(f"parts/OK/{number}.pgm")
        save(f"parts/NG/{number}.pgm", DEFECT)
    run("study", "parts", "-o", "study", "-q", "--set=model.id=softmax", "--set=stop.steps=100")
    run("export", "study", "model.onnx")


class Watch(unittest.TestCase):
    def setUp(self):
        self.folder = self.id().rpartition(".")[2]
        self.log = self.folder + ".csv"

    def start(self):
        with open(self.folder + ".out", "a") as output:
            process = subprocess.Popen([CLI, "predict", "model.onnx", self.folder, "--watch", "--log", self.log], stdout=output, stderr=output)
        self.addCleanup(process.wait)
        self.addCleanup(process.kill)
        return process

    def rows(self):
        return list(csv.DictReader(text_of(self.log).splitlines()))

    def wait_for_rows(self, count):
        wait_until(lambda: text_of(self.log).count("\n") > count)

    def test_it_answers_as_a_batch_does(self):
        process = self.start()
        wait_until(lambda: "cannot be read" in text_of(self.folder + ".out"))
        save(f"{self.folder}/a.pgm")
        self.wait_for_rows(1)
        save(f"{self.folder}/b.pgm", DEFECT)
        self.wait_for_rows(2)
        process.send_signal(signal.SIGINT)
        self.assertEqual(process.wait(PATIENCE_S), 0)
        batch = list(csv.DictReader(run("predict", "model.onnx", self.folder, "--csv").splitlines()))
        for column in "verdict", "class", "score", "threshold", "warning":
            self.assertEqual([row[column] for row in self.rows()], [row[column] for row in batch])
        self.assertEqual(batch[1]["verdict"], "NG")
        self.assertIn(run("predict", "model.onnx", self.folder).replace(self.folder + "/", ""), text_of(self.folder + ".out"))

    def test_kills_neither_skip_nor_repeat(self):
        names, is_done = [], threading.Event()

        def camera():
            while not is_done.wait(0.003):
                names.append(f"day{len(names) // 200}/{len(names)}.pgm")
                save(f"{self.folder}/{names[-1]}")

        thread = threading.Thread(target=camera)
        thread.start()
        self.addCleanup(is_done.set)
        for _ in range(25):
            process = self.start()
            if DRAW.random() < 0.7:
                self.wait_for_rows(text_of(self.log).count("\n"))
            time.sleep(DRAW.uniform(0, 0.12))  # This only chooses the moment.
            process.kill()
            process.wait()
        is_done.set()
        thread.join()
        names.append("last.pgm")
        save(f"{self.folder}/last.pgm")
        self.start()
        wait_until(lambda: "last.pgm" in text_of(self.log))
        self.wait_for_rows(len(names))
        self.assertCountEqual([row["file"] for row in self.rows()], names)
        self.assertEqual([int(row["number"]) for row in self.rows()], list(range(1, len(names) + 1)))

    def test_memory_stays_flat_and_waiting_is_cheap(self):
        process = self.start()
        resident_kb = []
        for thousand in range(12):
            for number in range(1000):
                save(f"{self.folder}/{thousand}-{number}.pgm")
            self.wait_for_rows(1000 * (thousand + 1))
            resident_kb.append(int(text_of(f"/proc/{process.pid}/status").split("RssAnon:")[1].split()[0]))
        # Sanitizers hold on to freed memory. Keeping just the image that each row shows would take 30 MB.
        if "san.so" not in text_of(f"/proc/{process.pid}/maps"):
            # The heap reaches its working size during the first 2,000 images, so the next 10,000 are measured.
            self.assertLess(resident_kb[-1] - resident_kb[1], 3000, resident_kb)

        def cpu_seconds():
            return sum(map(int, text_of(f"/proc/{process.pid}/stat").split()[13:15])) / os.sysconf("SC_CLK_TCK")

        before, began = cpu_seconds(), time.monotonic()
        time.sleep(5)  # This is the length of the measurement.
        self.assertLess((cpu_seconds() - before) / (time.monotonic() - began), 0.1)

    def test_the_model_stays_loaded(self):
        os.rename("model.onnx", "kept.onnx")
        os.link("kept.onnx", "model.onnx")
        self.addCleanup(os.replace, "kept.onnx", "model.onnx")
        self.start()
        wait_until(lambda: "Watching" in text_of(self.folder + ".out"))
        os.remove("model.onnx")
        save(f"{self.folder}/a.pgm")
        self.wait_for_rows(1)

    def test_tables_and_wrong_options_are_refused(self):
        rows = (f"{DRAW.gauss(number % 2, 1):.3f},{DRAW.gauss(0, 1):.3f},{'NG' if number % 2 else 'OK'}\n" for number in range(200))
        pathlib.Path("table.csv").write_text("width,height,result\n" + "".join(rows))
        run("study", "table.csv", "-o", "table", "-q", "--set=stop.steps=30")
        run("export", "table", "table.onnx")
        for arguments, reason in {("table.onnx", "parts", "--watch", "--log", self.log): "Only images can be watched",
                                  ("model.onnx", "table.csv", "--watch", "--log", self.log): "is a file",
                                  ("model.onnx", "parts", "study", "--watch", "--log", self.log): "one folder",
                                  ("model.onnx", "parts", "--watch", "--log", self.log, "--json"): "--json",
                                  ("model.onnx", "parts", "--watch"): "--log",
                                  ("model.onnx", "parts", "--log", self.log): "--watch"}.items():
            self.assertIn(reason, run("predict", *arguments, code=2))
        self.assertFalse(os.path.exists(self.log))


if __name__ == "__main__":
    unittest.main()
