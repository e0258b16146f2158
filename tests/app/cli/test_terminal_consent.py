# SPDX-License-Identifier: GPL-3.0-or-later
"""A study on two PCs whose users sit at terminals. Usage: test_terminal_consent.py [Class[.test]]"""
import json
import os
import pathlib
import pty
import random
import re
import select
import signal
import subprocess
import tempfile
import time
import unittest

CLI = os.environ["GOSSIP_CLI"]


class Terminal:
    def __init__(self, test, name, *arguments):
        self.folder = pathlib.Path(test.enterContext(tempfile.TemporaryDirectory()))
        draw = random.Random(name).gauss
        rows = (f"{draw(5 + 3 * (i % 4 == 0), 1):.2f},{draw(9, 1):.2f},{'OK' if i % 4 else 'NG'}\n" for i in range(120))
        (self.folder / "parts.csv").write_text("width,height,result\n" + "".join(rows))
        self.screen, device = pty.openpty()
        self.unread = ""
        self.process = subprocess.Popen([CLI, *arguments, "--name", name, "--port", "0"], cwd=self.folder, stdin=device,
                                        stdout=device, stderr=device, env=os.environ | {"XDG_DATA_HOME": str(self.folder)})
        test.addCleanup(lambda: (self.process.kill(), self.process.wait(), os.close(device), os.close(self.screen)))

    def expect(self, pattern):
        deadline = time.monotonic() + 120
        while not (found := re.search(pattern, self.unread, re.S)):
            assert select.select([self.screen], [], [], max(0, deadline - time.monotonic()))[0], (pattern, self.unread)
            self.unread += os.read(self.screen, 65536).decode(errors="replace")
        self.unread = self.unread[found.end():]
        return found

    def answer(self, number):
        self.expect("Your risk.*Number: ")
        os.write(self.screen, f"{number}\n".encode())


class Consent(unittest.TestCase):
    def setUp(self):
        self.leader = Terminal(self, "Osaka", "study", "parts.csv", "--pcs", "2", "--out", "study")
        port, code = self.leader.expect(r"Address: \S+:(\d+)\s.*Code: (\S{19})").groups()
        self.member = Terminal(self, "Nagoya", "join", code, "--leader", f"127.0.0.1:{port}", "--data", "parts.csv")
        self.leader.expect("Is sent to Nagoya")

    def test_both_agree_and_one_withholds_its_lone_model(self):
        self.leader.answer(1)
        self.member.expect(r"The data in parts.csv: .*OK 90.*Is sent to Osaka")
        self.member.answer(2)
        self.member.expect("Study began: runs/.*Training: ")
        audit = map(json.loads, (self.member.folder / "gossiplab/pcs/audit.jsonl").read_text().splitlines())
        self.assertEqual([line["shares_lone_model"] for line in audit if "shares_lone_model" in line], [False])

    def test_a_member_that_says_no_ends_the_study_and_keeps_serving(self):
        self.leader.answer(1)
        self.member.answer(3)
        self.leader.expect("Nagoya has declined")
        self.assertEqual(self.leader.process.wait(60), 1)
        self.member.expect("Declined the study")
        self.assertIsNone(self.member.process.poll())
        self.assertFalse((self.member.folder / "runs").exists())

    def test_a_site_whose_rows_have_changed_is_asked_again_and_its_refusal_ends_the_study(self):
        self.leader.answer(1)
        consent = self.leader.folder / "gossiplab/pcs/consent"
        self.member.expect("Your risk.*Number: ")
        audit = self.leader.folder / "gossiplab/pcs/audit.jsonl"
        deadline = time.monotonic() + 120
        while "classes and columns" not in audit.read_text():  # The leader has then read its rows.
            self.assertLess(time.monotonic(), deadline)
            time.sleep(0.05)
        table = self.leader.folder / "parts.csv"
        table.write_text(table.read_text().replace("NG", "OK", 1))
        os.write(self.member.screen, b"1\n")
        self.leader.expect("are gone from .*parts.csv.*Do you take part with the changed data.*Number: ")
        self.member.expect("The data of Osaka have changed")
        self.assertTrue(consent.exists())
        os.write(self.leader.screen, b"3\n")
        self.member.expect("Osaka has declined")
        self.assertEqual(self.leader.process.wait(60), 1)
        self.assertFalse(consent.exists())

    def test_one_ctrl_c_ends_an_open_question(self):
        self.leader.expect("Number: ")
        self.leader.process.send_signal(signal.SIGINT)
        self.assertEqual(self.leader.process.wait(60), 130)


if __name__ == "__main__":
    unittest.main()
