# SPDX-License-Identifier: GPL-3.0-or-later
"""Pulls the plug on studies on several PCs. Usage: test_study_faults.py [Class[.test]]"""
import collections
import concurrent.futures
import csv
import json
import math
import os
import random
import re
import shlex
import signal
import time
import unittest

import lan
from lan import Cluster, needs_lines, until
from test_site_study import (audit, begin_study, join_study, needs_backbone, read_study, study_folder, study_results, trainings,
                             write_images, write_tables)

Fault = collections.namedtuple("Fault", "pc kind begin end")


def missed(study):
    return study["arms"]["gossip"]["own"]["missed"]


def is_running(c, pc):
    return pc in c.processes and c.processes[pc].poll() is None


def resume(c, *options):
    c.launch("A", "study", "study", "--resume", "--quiet", *options, *c.listening())


def start_again(c, pc):
    """Starts a PC that consents to whatever it is asked."""
    if pc == "A":
        resume(c, "--yes")
    else:
        c.join(pc, "--data=canary.csv", "--yes", "--quiet", code="")


def move_table(c, pc, away):
    places = c.home(pc) / "canary.csv", c.home(pc) / "unmounted"
    os.rename(*(places if away else reversed(places)))


def append_row(c, pc):
    """The row has a new category, which the columns that the sites have agreed on cannot hold."""
    table = c.home(pc) / "canary.csv"
    lines = table.read_text().split("\n")
    table.write_text("\n".join([*lines, f"50.{len(lines)},700.5,m9,OK" + ",train" * lines[0].endswith("split")]))


def change_row(c, pc):
    table = c.home(pc) / "canary.csv"
    header, first, *others = table.read_text().split("\n")
    table.write_text("\n".join([header, first.replace(".", ".1", 1), *others]))


def consents(c, site):
    return [line["outcome"] for line in audit(c, site) if line["request"] == "study"]


def follow_advice(c, lost):
    """Does what the leader says about going on without the sites `lost`."""
    command = c.says("A", f"To go on without {', '.join(lost)}, press Ctrl-C and run: gossiplab-cli (.*)\n")[1]
    c.stop("A")
    c.launch("A", *shlex.split(command), "--quiet")


def advice_of(c, site, leader="A"):
    """Returns the command with which the member `site` goes on without its leader."""
    command = c.says(site, f"To go on without {leader}, press Ctrl-C and run: gossiplab-cli (.*)\n")[1]
    return *shlex.split(command), "--quiet", "--yes"


def take_over(c, site, leader="A"):
    command = advice_of(c, site, leader)
    c.stop(site)
    c.launch(site, *command)


def interrupt(c, site):
    """Stops a member that runs the command `study`."""
    c.processes[site].send_signal(signal.SIGINT)
    c.ends(site, 130)


def assert_has_model(c, site):
    """A third of the 200 rows are defects, so a model that passes everything gets 133 right."""
    c.call(site, "export", str(study_folder(c, site)), "model.onnx")
    answers = csv.DictReader(c.call(site, "predict", "model.onnx", "canary.csv", "--csv").lstrip("\ufeff").splitlines())
    right = sum(row["class"] == ("OK" if i % 3 else "NG") for i, row in enumerate(answers))
    assert right > 150, f"the model of {site} gets only {right} rows right"


def study_on(link):
    """Returns the result of a study of tables, its duration, and the bytes of its TCP packets with all their headers."""
    with Cluster("ABC", lines=True) as c:
        write_tables(c)
        c.switch.capture = []
        if link == "lossy":
            c.switch.delay, c.switch.loss = 0.05, 0.01
        begin_study(c)
        c.says("C", "Study began")
        began = time.monotonic()

        def has_ended():
            is_out = link == "blinking" and 2 < (time.monotonic() - began) % 12 < 5
            c.switch.cuts = c.switch.cable("C") if is_out else set()
            return not is_running(c, "A")

        until(has_ended, "the end of the study", 600)
        seconds = time.monotonic() - began
        sizes = [len(packet) for packet in c.switch.capture if packet[12:15] == lan.IPV4 and packet[23] == lan.TCP]
        return study_results(c), seconds, sum(sizes)


class BadLinks(unittest.TestCase):
    @needs_lines
    def test_a_bad_link_costs_time_but_not_accuracy(self):
        links = "good", "blinking", "lossy"
        with concurrent.futures.ThreadPoolExecutor() as pool:
            results = dict(zip(links, pool.map(study_on, links)))
        undisturbed = missed(results["good"][0])
        for link, (study, seconds, carried) in results.items():
            print(f"\n{link}: {seconds:.0f} s, {missed(study)['mean']:.3f} missed, {study['measured_bytes']:.0f} of {carried} bytes")
            self.assertAlmostEqual(missed(study)["mean"], undisturbed["mean"], delta=(undisturbed["high"] - undisturbed["low"]) / 4)
            self.assertAlmostEqual((study["measured_bytes"] + study["heartbeat_bytes"]) / carried, 1, delta=0.25)

    @needs_lines
    def test_a_distant_pc_is_neither_called_disconnected_nor_blamed_on_a_firewall(self):
        with Cluster("ABC", lines=True) as c:
            c.switch.delay = 0.3
            c.start({"workload": "averaging", "workers": {"count": 3}, "protocol": {"id": "allreduce"}, "stop": {"seconds": 4}})
            self.assertNotRegex("".join(map(c.log, "ABC")), "not connected|firewall|no direct link")
            c.result()
            for name, node in json.loads((c.run / "cluster.json").read_text()).items():
                self.assertEqual(set(node["round_trips_ms"]), set("ABC") - {name})
                self.assertTrue(all(600 <= each < 900 for each in node["round_trips_ms"].values()), node)

    @needs_lines
    def test_the_hub_behind_firewalls_follows_the_probability_without_a_fault_of_its_own(self):
        with Cluster("ABCD", lines=True) as c:
            c.switch.firewall("BCD")
            c.start({"workload": "averaging", "workers": {"count": 4, "step_ms": 10}, "protocol": {"id": "gosgd-rr", "probability": 0.05},
                     "faults": [{"at_s": 1, "kind": "probability", "probability": 0.2}], "stop": {"seconds": 8}})
            c.result()
            self.assertEqual(len(json.loads((c.run / "scenario.json").read_text())["faults"]), 1)
            sent, received = (sum(int(row["sent"]) for row in c.table("A", "exchanges") if row[end] == "0") for end in ("from", "to"))
            self.assertAlmostEqual(sent / received, 1, delta=0.25)

    @needs_lines
    def test_a_tunnel_that_drops_large_packets_does_no_harm(self):
        with Cluster("ABC", lines=True) as c:
            c.switch.mtu, c.switch.capture = 1280, []
            write_tables(c, has_test_set=True)
            begin_study(c)
            study_results(c)
            self.assertTrue(1200 < max(map(len, c.switch.capture)) - 14 <= 1280)

    @needs_lines
    def test_a_tunnel_that_drops_even_smaller_packets_is_named(self):
        with Cluster("AB", lines=True) as c:
            c.switch.mtu = 576
            write_tables(c, has_test_set=True)
            begin_study(c)
            c.says("A", "drops large packets.*lower the MTU on B", 120)
            c.switch.ip("B", "link set lan0 mtu 576")
            study_results(c)

    @needs_lines
    def test_a_restarted_leader_blames_only_the_site_that_is_gone(self):
        with Cluster("ABC", lines=True) as c:
            c.switch.delay = 0.12
            begin_short_study(c)
            c.kill("C")
            c.kill("A")
            resume(c)
            follow_advice(c, "C")
            study_results(c, "AB")
            c.marks.clear()
            restarts = c.log("A").split("Address:", 2)[2].split("The study went on")[0]
            self.assertNotRegex(restarts, "B: (Is not|Has not)|open on B|without B")


def begin_short_study(c):
    """Returns during the only gossip training of a study."""
    write_tables(c, has_test_set=True)
    begin_study(c)
    until(lambda: all(read_study(c, site) for site in c.names), "the study to begin")


class LostSites(unittest.TestCase):
    @needs_backbone
    def test_a_site_dies_in_the_last_training_and_the_others_get_the_result_of_two_sites(self):
        with Cluster("ABC") as c:
            write_images(c)
            begin_study(c)
            until(lambda: trainings(c, "C") >= 9, "the last fold", 240)
            c.kill("C")
            cached = {path for path in c.home("B").glob("cache/**/*") if path.is_file()}
            follow_advice(c, "C")
            without = study_results(c, "AB")
            self.assertIn("went on without C", " ".join(c.log("B").split()))
            self.assertEqual({path for path in c.home("B").glob("cache/**/*") if path.is_file()}, cached)
            self.assertEqual(sum(line.get("what") == "covariance" for line in audit(c, "B")), 12)
            c.call("B", "export", str(study_folder(c, "B")), "b.onnx")
        with Cluster("AB") as c:
            write_images(c)
            begin_study(c)
            two = study_results(c)
        self.assertEqual(without["data"]["classes"], ["good", "scratch"])  # Only C had dents.
        self.assertEqual(without["data"]["sites"], two["data"]["sites"])
        self.assertEqual(without["arms"]["local"]["own"], two["arms"]["local"]["own"])
        self.assertTrue(missed(two)["low"] <= missed(without)["mean"] <= missed(two)["high"])
        self.assertGreater(without["measured_bytes"], 2 * two["measured_bytes"])

    def test_a_lone_survivor_gets_its_local_result(self):
        with Cluster("AB") as c:
            begin_short_study(c)
            c.kill("B")
            follow_advice(c, "B")
            c.ends("A")
            self.assertIn("this site alone", " ".join(c.log("A").split()))
            assert_has_model(c, "A")
            for file in "report.pdf", "study.xlsx":
                c.call("A", "export", "study", file)

    def test_a_site_whose_leader_dies_at_the_end_exports_its_models(self):
        with Cluster("AB") as c:
            begin_short_study(c)
            (study_folder(c, "A") / "scores.csv").mkdir()  # The leader trains to the end, but never sends its sums.
            until(lambda: "own_curves" in read_study(c, "B"), "the member to test its models")
            c.kill("A")
            self.assertFalse(read_study(c, "B")["is_complete"])
            assert_has_model(c, "B")
            c.call("B", "export", str(study_folder(c, "B")), "alone.onnx", "--model", "alone")
            (study_folder(c, "A") / "scores.csv").rmdir()
            resume(c)
            study_results(c)
            self.assertNotIn("own_curves", read_study(c, "B"))

    def test_a_site_that_keeps_crashing_is_named_and_learns_that_it_was_left_out(self):
        with Cluster("ABC") as c:
            begin_short_study(c)
            for _ in range(3):
                c.mark()
                c.kill("B")
                c.says("A", "B: Is not connected")
                c.join("B", "--quiet", code="")
                c.says("B", "Study began")
                c.says("A", "B: Connected")
            c.says("A", "B has dropped out 3 times")
            c.stop("A")
            self.assertIn("No other site", c.call("A", "study", "study", "--resume", "--without=b0", *c.listening(), code=2))
            c.launch("A", "study", "study", "--resume", "--without=B", *c.listening())
            c.says("B", "has gone on without this PC")
            self.assertEqual(study_results(c, "AC")["data"]["missing_sites"], ["B"])
            assert_has_model(c, "C")

    def test_removing_a_site_does_not_end_the_study(self):
        with Cluster("ABC") as c:
            begin_short_study(c)
            c.call("A", "pcs", "--remove=C")
            c.ends("C", 1)
            self.assertEqual(study_results(c, "AB")["data"]["missing_sites"], ["C"])

    def test_a_leader_that_dies_before_the_sites_have_read_their_data_can_resume_or_ask_again(self):
        for restart in resume, begin_study:
            with self.subTest(restart.__name__), Cluster("ABC") as c:
                write_tables(c, has_test_set=True)
                c.lead("study", "canary.csv", "--out=study")
                join_study(c, "B")
                c.says("A", "B: Connected")
                c.join("C", "--data=canary.csv", "--yes")
                until((c.home("A") / "study/.lock").exists, "the leader to read its data")
                c.kill("A")
                for path in c.home("A").glob("study/[!.]*"):  # The sites may have been quicker than the kill.
                    path.unlink()
                restart(c)
                study_results(c)


class LostLeader(unittest.TestCase):
    def test_the_members_go_on_keep_the_old_attempt_and_tell_the_leader(self):
        with Cluster("ABC") as c:
            write_tables(c)
            begin_study(c)
            until(lambda: trainings(c, "B") >= 2, "the first fold")
            c.kill("A")
            take_over(c, "B")
            self.assertEqual(study_results(c, "BC")["data"]["missing_sites"], ["A"])
            for site in "BC":
                assert_has_model(c, site)
                self.assertEqual(consents(c, site), ["accepted"])
            kept = study_folder(c, "B") / "with-3-sites"
            self.assertEqual(len(json.loads((kept / "study.json").read_text())["data"]["sites"]), 3)
            self.assertTrue((kept / "models/gossip-fold1.onnx").exists())

            start_again(c, "B")
            resume(c)
            c.says("A", "B has gone on with the study without A")
            follow_advice(c, "BC")
            c.ends("A")
            assert_has_model(c, "A")
            self.assertEqual([consents(c, site) for site in "BC"], [["accepted"]] * 2)

            c.lead("study", "canary.csv", "--out=again", "--quiet")
            c.ends("A", seconds=240)
            self.assertEqual(len(json.loads((c.home("A") / "again/study.json").read_text())["data"]["sites"]), 3)

    def test_a_leader_that_returns_meanwhile_is_told_and_disturbs_nobody(self):
        with Cluster("ABC") as c:
            write_tables(c)
            begin_study(c)
            until(lambda: trainings(c, "C") >= 1, "the first training")
            c.kill("A")
            take_over(c, "B")
            c.says("C", "Joined B as C")
            resume(c)
            c.says("A", "B has gone on with the study without A")
            self.assertEqual(study_results(c, "BC")["data"]["missing_sites"], ["A"])

    def test_a_member_goes_on_without_the_one_that_has_taken_over(self):
        with Cluster("ABCD") as c:
            write_tables(c)
            begin_study(c)
            until(lambda: trainings(c, "D") >= 1, "the first training")
            c.kill("A")
            take_over(c, "B")
            for site in "CD":
                c.says(site, f"Joined B as {site}")
            c.kill("B")
            take_over(c, "C", leader="B")
            self.assertEqual(study_results(c, "CD")["data"]["missing_sites"], ["A", "B"])

    def test_a_member_cannot_take_the_others_away_from_a_leader_that_is_there(self):
        with Cluster("ABC") as c:
            write_tables(c)
            begin_study(c)
            until(lambda: trainings(c, "B") >= 1, "the first training")
            c.stop("B")
            folder = str(study_folder(c, "B"))
            self.assertIn("A leads this study", c.call("B", "study", folder, "--resume", "--without=C", "--port=0", code=2))
            c.launch("B", "study", folder, "--resume", "--without=A", "--port=0", "--quiet")
            c.says("A", "B has gone on with the study without A")
            self.assertEqual(study_results(c, "B")["data"]["missing_sites"], ["A", "C"])
            follow_advice(c, "B")
            self.assertEqual(study_results(c, "AC")["data"]["missing_sites"], ["B"])

    def test_a_network_can_be_exported_from_its_first_fold_on_with_its_final_threshold(self):
        with Cluster("AB") as c:
            write_tables(c)
            begin_study(c, "model.id=mlp")
            until(lambda: min(trainings(c, "A"), trainings(c, "B")) >= 2, "the first fold")
            c.kill("A")
            self.assertLess(trainings(c, "B"), 10)
            early = read_study(c, "B")["own_curves"]
            assert_has_model(c, "B")
            c.call("B", "export", str(study_folder(c, "B")), "alone.onnx", "--model", "alone")
            resume(c)
            study_results(c)
            final = read_study(c, "B")["arms"]["local"]["by_site"][1]
            self.assertEqual(*([point["threshold"] for point in each["curve"]] for each in (early[0], final)))


class SeveralStandIns(unittest.TestCase):
    """The users at several members follow the advice to go on without the leader."""

    def lose_leader(self, c):
        """Returns the command that each member advises."""
        write_tables(c)
        begin_study(c)
        until(lambda: all(trainings(c, site) >= 1 for site in c.names), "the first training")
        c.kill("A")
        return {site: advice_of(c, site) for site in c.names[1:]}

    def assert_finish_together(self, c, sites, missing=("A",)):
        for site in sites:
            c.ends(site, seconds=240)
            self.assertNotIn("has gone on with the study without", c.log(site))
            study = read_study(c, site)
            self.assertTrue(study["is_complete"])
            self.assertEqual(study["data"]["missing_sites"], list(missing))
            self.assertEqual(missed(study), missed(read_study(c, sites[0])))
            assert_has_model(c, site)

    def begin_apart(self, c, commands):
        """Each site leads before it can hear any other, as if all had begun at the same moment."""
        for site in commands:
            c.stop(site)
        c.switch.cuts = set().union(*map(c.switch.cable, commands))
        for site, command in commands.items():
            c.launch(site, *command)
        for site in commands:
            c.says(site, "The study goes on without A\n")

    @needs_lines
    def test_two_members_go_on_one_after_the_other(self):
        for first, second in "BC", "CB":
            with self.subTest(first=first), Cluster("ABC", lines=True) as c:
                commands = self.lose_leader(c)
                for site in first, second:
                    c.stop(site)
                for site in first, second:
                    c.launch(site, *commands[site])
                    c.says(site, "The study goes on without A\n")
                self.assert_finish_together(c, "BC")

    @needs_lines
    def test_three_members_go_on_at_once_and_outlast_a_pause_of_the_one_that_leads(self):
        with Cluster("ABCD", lines=True) as c:
            commands = self.lose_leader(c)
            self.begin_apart(c, commands)
            c.switch.cuts = set()
            for site in "CD":
                c.says(site, f"Joined B as {site}")
            interrupt(c, "B")
            for site in "CD":
                c.says(site, "B is not running the study now")
            c.launch("B", *commands["B"])
            self.assert_finish_together(c, "BCD")

    @needs_lines
    def test_a_follower_changes_over_with_its_stand_in(self):
        with Cluster("ABCD", lines=True) as c:
            commands = self.lose_leader(c)
            c.stop("B")
            take_over(c, "C")
            c.says("D", "Joined C as D")
            c.launch("B", *commands["B"])
            c.says("D", "Joined B as D")
            self.assert_finish_together(c, "BC")
            c.says("D", "Study ended")

    @needs_lines
    def test_the_advice_still_holds_for_a_member_that_has_followed_another_meanwhile(self):
        with Cluster("ABCD", lines=True) as c:
            commands = self.lose_leader(c)
            take_over(c, "B")
            for site in "CD":
                c.says(site, f"Joined B as {site}")
            c.stop("C")
            c.launch("C", *commands["C"])
            c.says("C", "Joined B as C")
            c.kill("B")
            commands = {site: advice_of(c, site, leader="B") for site in "CD"}
            interrupt(c, "C")
            c.launch("C", *commands["C"])
            c.says("D", "Joined C as D")
            c.stop("D")
            c.launch("D", *commands["D"])
            self.assert_finish_together(c, "CD", missing="AB")

    @needs_lines
    def test_a_stand_in_that_was_left_out_does_not_get_the_study_back(self):
        with Cluster("ABCD", lines=True) as c:
            commands = self.lose_leader(c)
            take_over(c, "B")
            for site in "CD":
                c.says(site, f"Joined B as {site}")
            c.kill("B")
            take_over(c, "C", leader="B")
            c.says("D", "Joined C as D")
            c.kill("C")
            c.kill("D")
            start_again(c, "D")
            c.launch("B", *commands["B"])
            c.says("B", "C has gone on with the study without B")
            c.launch("C", *commands["C"])
            self.assertEqual(study_results(c, "CD")["data"]["missing_sites"], ["A", "B"])
            interrupt(c, "B")


class SiteErrors(unittest.TestCase):
    """An error at one site holds the study up as an absence does."""

    def assert_nothing_private(self, c, site):
        for other in set(c.names) - {site}:
            self.assertNotRegex(c.log(other), f"{re.escape(str(c.home(site)))}/|No space left")

    def assert_rows(self, c, counts):
        sites = study_results(c)["data"]["sites"]
        self.assertEqual([sum(site["test_samples"]) + sum(site["training_parts"]) for site in sites], counts)

    @needs_lines
    def test_a_full_disk_is_waited_for(self):
        for site, other in "BA", "AB":
            with self.subTest(site), Cluster("ABC", lines=True) as c:
                c.small_disk(site)
                begin_short_study(c)
                until(lambda: c.fill_disk(site) or "No space left" in c.log(site), "the site to show its error")
                for pc in other, "C":
                    c.says(pc, f"The disk of {site} is full")
                self.assert_nothing_private(c, site)
                c.free_disk(site)
                study_results(c)
                self.assertEqual(consents(c, site), ["accepted"])
                assert_has_model(c, site)

    @needs_lines
    def test_a_disk_that_is_full_at_the_consent_is_no_refusal_and_can_be_left_behind(self):
        with Cluster("ABC", lines=True) as c:
            c.small_disk("B")
            write_tables(c, has_test_set=True)
            c.lead("study", "canary.csv", "--out=study", "--quiet")
            join_study(c, "B")
            c.says("B", "Joined A")
            c.fill_disk("B")
            join_study(c, "C")
            c.says("A", "The disk of B is full")
            follow_advice(c, "B")
            self.assertEqual(study_results(c, "AC")["data"]["missing_sites"], ["B"])

    @needs_lines
    def test_a_member_shows_why_it_has_left_a_run(self):
        with Cluster("AB", lines=True) as c:
            c.small_disk("B")
            c.start({"workload": "averaging", "workers": {"count": 2, "step_ms": 10}, "stop": {"seconds": 8}})
            until(lambda: c.fill_disk("B") or "No space left" in c.log("B"), "the member to show its error")
            c.says("A", "The disk of B is full")
            self.assert_nothing_private(c, "B")

    def test_a_result_that_cannot_be_written_is_kept_after_the_others_have_left(self):
        with Cluster("AB") as c:
            begin_short_study(c)
            obstacle = study_folder(c, "B") / "judged.bin"
            obstacle.mkdir()
            c.says("A", "B cannot write its files")
            c.ends("A")
            obstacle.rmdir()
            c.says("B", "Study ended", 90)
            assert_has_model(c, "B")

    def test_a_table_that_is_not_mounted_yet_is_waited_for(self):
        for site, other in "BA", "AB":
            with self.subTest(site), Cluster("AB") as c:
                begin_short_study(c)
                c.kill(site)
                move_table(c, site, away=True)
                start_again(c, site)
                c.says(site, "gossiplab-cli: .*no folder or file .*canary.csv")
                c.says(other, f"{site} cannot read its data")
                self.assert_nothing_private(c, site)
                if site == "B":  # The consent outlasts the leader's restart too.
                    c.stop("A")
                    resume(c)
                    c.says("A", "To go on without B,")
                move_table(c, site, away=False)
                study_results(c)
                self.assertEqual(consents(c, site), ["accepted"])

    def test_a_table_that_is_missing_before_the_consent_is_no_refusal(self):
        with Cluster("ABC") as c:
            write_tables(c, has_test_set=True)
            c.lead("study", "canary.csv", "--out=study", "--quiet")
            join_study(c, "B")
            c.says("B", "Joined A")
            move_table(c, "B", away=True)
            join_study(c, "C")
            c.says("A", "B cannot read its data")
            move_table(c, "B", away=False)
            study_results(c)

    def test_tables_that_have_grown_are_used_as_they_were(self):
        with Cluster("AB") as c:
            begin_short_study(c)
            before = read_study(c, "A")["data"]
            for site in "BA":
                c.kill(site)
                append_row(c, site)
            resume(c)
            c.join("B", code="")
            c.says("A", "B has new samples, which this study does not use")
            self.assertEqual(study_results(c)["data"], before)

    def test_a_site_whose_samples_have_changed_is_named_and_asked_again(self):
        for site, other in "BA", "AB":
            with self.subTest(site), Cluster("AB") as c:
                begin_short_study(c)
                c.kill(site)
                change_row(c, site)
                append_row(c, site)
                sent = len([line for line in audit(c, site) if line["request"] == "send"])
                resume(c) if site == "A" else c.join("B", code="")
                c.says(site, "To consent to the changed data.*--yes")
                c.says(other, f"The data of {site} have changed since its consent")
                self.assertNotIn(f"data of {other}", c.log("A") + c.log("B"))
                self.assertEqual(len([line for line in audit(c, site) if line["request"] == "send"]), sent)
                c.stop(site)
                start_again(c, site)
                c.says(other, f"The data of {site} have changed, and it has consented again")
                self.assert_rows(c, [200 + (each == site) for each in "AB"])
                self.assertEqual((consents(c, site), consents(c, other)), (["accepted"] * 2, ["accepted"]))

    def test_samples_that_are_put_back_need_no_new_consent(self):
        with Cluster("AB") as c:
            begin_short_study(c)
            c.kill("B")
            table = (c.home("B") / "canary.csv").read_text()
            (c.home("B") / "canary.csv").write_text(table.rsplit("\n", 1)[0])
            c.join("B", code="")
            c.says("B", "are gone from .*canary.csv")
            (c.home("B") / "canary.csv").write_text(table)
            self.assert_rows(c, [200, 200])
            self.assertEqual(consents(c, "B"), ["accepted"])


def random_schedule(seed):
    """Each PC has up to two faults in a row. The last one may be for good, unless no PC would remain."""
    chance = random.Random(seed)
    faults = []
    for pc in chance.sample("ABC", chance.randint(2, 3)):
        end = 0
        for _ in range(chance.randint(1, 2)):
            begin = end + chance.uniform(0, chance.choice([1, 25]))
            end = begin + chance.uniform(0.5, 12)
            faults.append(Fault(pc, chance.choice(["kill", "freeze", "cut", "full", "unmount", "grow", "change"]), round(begin, 2), round(end, 2)))
        if sum(fault.end == math.inf for fault in faults) < 2 and chance.random() < 0.4:
            faults[-1] = faults[-1]._replace(end=math.inf)
    return faults


def apply_fault(c, fault, begins, unplugged):
    if fault.kind == "cut":
        (unplugged.add if begins else unplugged.remove)(fault.pc)
        c.switch.cuts = set().union(*map(c.switch.cable, unplugged))
    elif fault.kind == "freeze":
        c.processes[fault.pc].send_signal(signal.SIGSTOP if begins else signal.SIGCONT)
    elif fault.kind == "full":
        (c.fill_disk if begins else c.free_disk)(fault.pc)
    elif fault.kind == "unmount":
        if begins:
            c.kill(fault.pc)
        move_table(c, fault.pc, away=begins)
        if begins:
            start_again(c, fault.pc)
    elif begins:
        c.kill(fault.pc)
        if edit := {"grow": append_row, "change": change_row}.get(fault.kind):
            edit(c, fault.pc)
    else:
        start_again(c, fault.pc)


def survive(seed):
    """Runs a study of a minute under random outages and errors. Every remaining site must end with the same result and a model."""
    faults = random_schedule(seed)
    lost = sorted(fault.pc for fault in faults if fault.end == math.inf)
    remaining = [pc for pc in "ABC" if pc not in lost]
    changes = [(f.begin, True, f) for f in faults] + [(f.end, False, f) for f in faults if f.end < math.inf]
    with Cluster("ABC", lines=True) as c:
        if seed % 3 == 0:
            c.switch.firewall("BC")
        for pc in c.names:
            c.small_disk(pc)
        write_tables(c)
        begin_study(c)
        # Only sites that have consented can go on without the leader.
        until(lambda: all((c.state(pc) / "consent").exists() for pc in ("ABC" if "A" in lost else "A")), "the consents")
        began, unplugged = time.monotonic(), set()
        for at, begins, fault in sorted(changes):
            time.sleep(max(0, began + at - time.monotonic()))  # Real time is under test.
            apply_fault(c, fault, begins, unplugged)
        if "A" in lost:
            # A PC with a lasting error is still there, and its user has to close it before the others give it up.
            for fault in faults:
                if fault.end == math.inf and fault.kind in ("full", "unmount"):
                    c.kill(fault.pc)
            take_over(c, remaining[0])
            if seed % 3 == 0:  # Behind firewalls, the members cannot reach each other.
                remaining = remaining[:1]
                lost = sorted(set("ABC") - set(remaining))
        elif lost:
            follow_advice(c, lost)
        study = study_results(c, remaining)
        assert study["data"].get("missing_sites", []) == lost
        for site in remaining:
            assert_has_model(c, site)
        for site in set(lost) & set(c.processes):
            c.kill(site)
        arm = study["arms"].get("gossip") or study["arms"]["centralized"]
        print(f"\n{seed}: {''.join(remaining)} after {time.monotonic() - began:.0f} s, {arm['own']['missed']['mean']:.3f} missed: "
              + re.sub(r"Fault|\w+=|'", "", str(faults)), flush=True)


class RandomSchedules(unittest.TestCase):
    @needs_lines
    def test_every_remaining_site_gets_a_model(self):
        first = int(os.environ.get("GOSSIP_FIRST_SEED", 1))
        with concurrent.futures.ThreadPoolExecutor(5) as pool:
            for seed, outcome in [(seed, pool.submit(survive, seed)) for seed in range(first, first + 20)]:
                with self.subTest(seed=seed, faults=random_schedule(seed)):
                    outcome.result()


if __name__ == "__main__":
    lan.main()
