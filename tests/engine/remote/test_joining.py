# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests codes and the list of members with real processes. Usage: test_joining.py [Class[.test]]"""
import codecs
import socket
import unittest

import lan
from lan import ARP, IPV4, UDP, Cluster, needs_lines, until
from test_pcs import LEARNING, VECTORS
from test_site_study import begin_study, study_results, write_tables


def mistyped(code, at, by=1):
    digits = "0123456789ABCDEFGHJKMNPQRSTVWXYZ"
    return code[:at] + digits[(digits.index(code[at]) + by) % len(digits)] + code[at + 1:]


class Quick(unittest.TestCase):
    def test_pcs_join_by_code_and_share_a_study_and_a_run(self):
        with Cluster("ABC", lines=lan.HAS_NAMESPACES) as c:
            if c.switch:
                c.switch.firewall("BC")
            write_tables(c, has_test_set=True)
            begin_study(c)
            self.assertLess(study_results(c)["arms"]["gossip"]["own"]["missed"]["mean"], 0.5)
            c.start(LEARNING, "stop.steps=900")
            summary = c.result()
            self.assertGreater(summary["final"]["test_accuracy"], 0.8)
            self.check_tables_of_several_pcs(c, summary)
            c.assert_one_model()
            self.assertEqual(sorted(c.call("B", "pcs").splitlines()), ["A (leader)", "B (this PC)", "C"])

    def check_tables_of_several_pcs(self, c, summary):
        """The two tables that only a run on several PCs has agree with its printed result and its summary."""
        for table in "sites.csv", "ledger.csv":
            self.assertTrue((c.run / table).read_bytes().startswith(codecs.BOM_UTF8), table)
        sites = c.table(c.leader, "sites")
        self.assertCountEqual([row["site"] for row in sites], c.names)
        for row in sites:
            samples, accuracy = c.says(c.leader, rf"(?m)^{row['site']} +([\d,]+) +([\d.]+) %").groups()
            self.assertEqual(samples.replace(",", ""), row["test_samples"])
            self.assertAlmostEqual(float(accuracy), 100 * float(row["test_accuracy"]), delta=0.0501)
        last = c.table(c.leader, "ledger")[-1]
        for column, weight in summary["sum_weights"].items():
            self.assertAlmostEqual(float(last[column]), weight, 5, column)

    def search_in_vain(self, *arguments):
        """Lets a PC look for a leader that does not exist. Returns the addresses that it contacted, and its broadcasts."""
        with Cluster("AB", lines=True) as c:
            c.switch.capture = []
            c.join("B", *arguments, code="K7QM-3XWP-9TDA-42HF")
            c.says("B", "(?s)No leader answers.*--leader")
            frames = list(c.switch.capture)
        asked_by_arp = [frame[38:42] for frame in frames if frame[12:14] == ARP and frame[21] == 1]
        sent_to = [frame[30:34] for frame in frames if frame[12:15] == IPV4 and frame[23] == UDP and frame[36:38] == (47800).to_bytes(2, "big")]
        addresses = [socket.inet_ntoa(address) for address in asked_by_arp + sent_to]
        return set(addresses) - {"255.255.255.255"}, addresses.count("255.255.255.255")

    @needs_lines
    def test_a_pc_that_was_given_an_address_contacts_only_that(self):
        self.assertEqual(self.search_in_vain("--leader=10.9.0.77"), ({"10.9.0.77"}, 0))

    @needs_lines
    def test_without_an_address_it_broadcasts_a_few_times_and_probes_nobody(self):
        contacted, broadcasts = self.search_in_vain()
        self.assertEqual(contacted, set())
        self.assertIn(broadcasts, range(1, 5))


class Codes(unittest.TestCase):
    def refused(self, c, pc, code, words, what=None):
        c.mark()
        c.join(pc, code=code)
        c.says(pc, words)
        if what:
            c.took(what)
        c.ends(pc, 1)

    def test_a_mistyped_code_is_explained(self):
        with Cluster("AB") as c:
            c.invite(VECTORS)
            self.assertIn("16 letters", c.call("B", "join", c.code[:-1], code=2))
            self.refused(c, "B", mistyped(c.code, 0), "another code. Compare", "a code with a wrong fingerprint is explained")
            self.refused(c, "B", mistyped(c.code, 18), "last four characters.*Compare", "a code with a wrong token is explained")
            self.assertEqual(c.call("A", "pcs"), "A (leader) (this PC)\n")
            c.join("B", code=c.code.lower().replace("-", " "))
            c.says("B", "Run began")

    def test_after_five_guesses_even_the_right_code_is_refused(self):
        with Cluster("AB") as c:
            c.invite(VECTORS)
            for guess in range(1, 6):
                self.refused(c, "B", mistyped(c.code, 18, guess), "last four characters")
            self.refused(c, "B", c.code, "five times. Ask for a new one")

    def test_a_removed_pc_is_told_and_needs_a_new_code(self):
        with Cluster("ABC") as c:
            c.invite(VECTORS)
            c.join("B")
            c.says("B", "Joined A")
            c.mark()
            c.call("A", "pcs", "--remove", "B")
            c.says("B", "A has removed this PC.*new code")
            c.took("a removed PC is told")
            c.ends("B", 1)
            code = c.says("A", r"(?s)because a PC was removed.*Code: (\S+)\s")[1]
            self.refused(c, "B", "", "A has removed this PC")
            self.refused(c, "B", c.code, "another code|has expired", "a code that a removal has ended is explained")
            for name in "BC":
                c.join(name, code=code)
            c.alive("A", 6)

    def test_a_pc_that_is_removed_during_a_run_is_shut_out(self):
        with Cluster("ABC") as c:
            c.start(VECTORS)
            c.alive("B", 6)
            c.call("A", "pcs", "--remove", "C")
            for name in "AB":
                c.alive(name, 4)
            c.ends("C", 1)
            until(lambda: "C" not in c.call("B", "pcs").splitlines(), "B to forget C")
            self.refused(c, "D", c.code, "has expired. Ask for a new one", "a code that has ended and was not replaced is explained")
            c.finish()

    def test_the_start_of_a_study_ends_the_code(self):
        with Cluster("AB") as c:
            write_tables(c)
            begin_study(c)
            c.says("B", "Study began")
            c.kill("B")  # The leader waits for it.
            self.refused(c, "C", c.code, "has expired. Ask for a new one", "a code that a study has ended is explained")
            self.assertNotIn("C", c.call("A", "pcs").splitlines())

    def test_pcs_of_one_name_are_told_apart(self):
        with Cluster("ABC") as c:
            c.invite(VECTORS)
            for name in "BC":
                c.launch(name, "join", c.code, "--name=A", "--port=0", f"--leader=127.0.0.1:{c.port}")
            names = {c.says(name, "Joined A as (.+)\n")[1] for name in "BC"}
            self.assertEqual(len(names | {"A"}), 3)
            c.alive("A", 6)


if __name__ == "__main__":
    lan.main()
