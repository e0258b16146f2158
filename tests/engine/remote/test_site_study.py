# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests studies on several PCs, each a real gossiplab-cli process. Usage: test_site_study.py [Class[.test]]"""
import csv
import json
import os
import pathlib
import random
import shutil
import time
import unittest

import lan
from lan import Cluster, needs_lines, rows, until

PRETRAINED = pathlib.Path(__file__).resolve().parents[3] / "build/pretrained"
needs_backbone = unittest.skipUnless("CI" in os.environ or any(PRETRAINED.glob("*/models/dinov2-small.safetensors")),
                                     "the pretrained weights are not installed")
DEFECTS = {"A": ("scratch", 2), "B": ("scratch", 7), "C": ("dent", 12)}  # The class and the first of its striped rows.
GAUSSIAN = "mean", "deviation", "heat_gain", "heat_offset"

# If a site ran this for n = 40 to 44 samples, the differences between the models would be its images.
PROBE = {"dataset": {"path": "x", "split": {"validation_share": 0}, "train_limit": 40},
         "model": {"layers": [{"kind": "linear", "units": 3, "init": "zeros"}]},
         "training": {"learning_rate": 1e-9, "momentum": 0, "clip_norm": 0, "weight_decay": 0, "batch": 40},
         "workers": {"count": 1}, "protocol": {"id": "gosgd"}, "nodes": {"hosts": {"B": [0]}}, "stop": {"steps": 20}}


def write_tables(c, has_test_set=False):
    """Gives each site a table in which good and bad parts overlap, and the PC "one" all rows with their sites.

    With a test set, a study has one fold instead of six.
    """
    header = "ohm,volt,coating,result" + ",split" * has_test_set
    joined = [f"site,{header}"]
    for site in c.names:
        chance = random.Random(site)
        lines = [f"{chance.gauss(50 + 5 * (i % 3 == 0), 2):.3f},{chance.gauss(700, 20):.5f},m{chance.randrange(2)},{'OK' if i % 3 else 'NG'}"
                 + (",train", ",test")[i % 2] * has_test_set for i in range(200)]
        (c.home(site) / "canary.csv").write_text("\n".join([header, *lines]))
        joined += [f"{site},{line}" for line in lines]
    (c.home("one") / "all.csv").write_text("\n".join(joined))


def write_images(c, good=30, defects=15, side=16):
    """Writes noisy images for each site, and all of them for the PC "one". Returns each site's pixels.

    Each site has its defects in other rows. A defect keeps the mean brightness, which would give it away at any site.
    """
    images = {}
    for site in c.names:
        chance, (defect, row), folder = random.Random(site), DEFECTS[site], c.home(site) / "canary"
        for name, count in ("good", good), (defect, defects):
            (folder / name).mkdir(parents=True)
            for _ in range(count):
                stripes = [(-70, 70)[i % 2] if name == defect and 0 <= i // side - row < 2 else 0 for i in range(side * side)]
                images.setdefault(site, []).append(bytes(chance.randrange(70, 186) + stripe for stripe in stripes))
                (folder / name / f"canary{chance.getrandbits(40):x}.pgm").write_bytes(b"P5 %d %d 255\n" % (side, side) + images[site][-1])
        shutil.copytree(folder, c.home("one") / "all" / site)
        c.environments[site] = c.environments["one"] = {"XDG_DATA_DIRS": str(PRETRAINED)}
    return images


def data_of(c, site):
    return next(c.home(site).glob("canary*")).name


def join_study(c, site, code=None):
    c.join(site, f"--data={data_of(c, site)}", "--yes", "--quiet", code=code)


def begin_study(c, *settings):
    """Members that are running already are left as they are."""
    c.lead("study", data_of(c, "A"), "--out=study", "--quiet", *(f"--set={each}" for each in settings))
    for site in c.names:
        if site not in c.processes:
            join_study(c, site)


def study_folder(c, site):
    return max(c.home(site).glob("runs/*"), default=c.home(site) / "study")


def read_study(c, site):
    path = study_folder(c, site) / "study.json"
    return json.loads(path.read_text()) if path.exists() else {}


def trainings(c, site):
    return sum(each is not None for each in read_study(c, site).get("bytes_sent", []))


def audit(c, site):
    return [json.loads(line) for line in (c.state(site) / "audit.jsonl").read_text().split("\n")[:-1]]


def study_results(c, sites=None):
    """Waits for the end of the study, and checks that every site has the same result. The first of `sites` leads."""
    sites = sites or c.names
    c.ends(sites[0], seconds=240)
    for site in sites[1:]:
        c.says(site, "Study ended")
    studies = [read_study(c, site) for site in sites]
    assert all(study["is_complete"] for study in studies)

    def shared(study):  # Thresholds and scalings stay at their sites.
        arms = {name: (arm["own"], arm["unseen"]) for name, arm in study["arms"].items()}
        return arms, *(study.get(key) for key in ("recommendation", "own_gain", "unseen_gain", "bytes_sent", "measured_bytes"))

    assert all(shared(study) == shared(studies[0]) for study in studies), f"the results differ: {[*map(shared, studies)]}"
    return studies[0]


def contents(folder):
    return b"".join(path.read_bytes() for path in folder.glob("**/*") if path.is_file())


class Studies(unittest.TestCase):
    def assert_agree(self, several, one, tests):
        for arm in "local", "gossip":
            for test in tests:
                here, there = (study["arms"][arm][test]["missed"] for study in (several, one))
                print(f"\n{arm}, {test}: {here['mean']:.3f} missed, and {there['mean']:.3f} on one PC ({there['low']:.3f} to {there['high']:.3f})")
                self.assertTrue(there["low"] <= here["mean"] <= there["high"], (arm, test, here, there))

    def test_tables_agree_with_one_pc_and_every_site_has_its_own_result(self):
        with Cluster("ABC") as c:
            write_tables(c)
            begin_study(c)
            several = study_results(c)
            self.assert_agree(several, json.loads(c.call("one", "study", "all.csv", "--json")), ["own"])
            self.assertNotIn("centralized", several["arms"])
            for site in "ABC":
                folder = study_folder(c, site)
                self.assertEqual([row["site"] for row in rows(folder / "scores.csv")], [site] * 200)
                self.assertGreater(sum(read_study(c, site)["bytes_sent"]), 0)
                self.assertNotRegex(c.call(site, "study", str(folder)), r"\b0 (B|s)\b")
                for model in "alone", "together":
                    c.call(site, "export", str(folder), f"{model}.onnx", f"--model={model}")
                    answers = list(csv.DictReader(c.call(site, "predict", f"{model}.onnx", "canary.csv", "--csv").lstrip("\ufeff").splitlines()))
                    self.assertGreater(sum(row["class"] == ("OK" if i % 3 else "NG") for i, row in enumerate(answers)), 160)
                kept = b"".join(contents(c.home(other)) for other in "ABC" if other != site)
                self.assertFalse([row for row in rows(c.home(site) / "canary.csv") if row["volt"].encode() in kept])

    def test_tables_may_differ_in_their_form_but_not_in_their_columns(self):
        with Cluster("AB") as c:
            write_tables(c, has_test_set=True)
            table = c.home("B") / "canary.csv"
            lines = [line.split(",") for line in table.read_text().replace("m1", "機械").splitlines()]
            table.write_text("\n".join(",".join(line[1:]) for line in lines))
            begin_study(c)
            c.says("A", r"gossiplab-cli: .*(\bB\b.*ohm|ohm.*\bB\b)")
            c.ends("A", 1)
            shutil.rmtree(c.home("A") / "study", ignore_errors=True)
            table.write_text("\n".join(";".join(reversed(line)).replace(".", ",") for line in lines), encoding="cp932")
            c.mark()
            begin_study(c)
            self.assertLess(study_results(c)["arms"]["gossip"]["own"]["missed"]["mean"], 0.4)

    def test_each_site_keeps_its_own_products_and_corrections(self):
        with Cluster("AB") as c:
            for site, sizes in ("A", (20, 35)), ("B", (50, 50)):
                chance = random.Random(site)
                lines = [f"T{sizes[i % 2]},{chance.gauss(sizes[i % 2] + 0.1 * (i % 5 == 0), 0.02):.4f},{'OK' if i % 5 else 'NG'}" for i in range(300)]
                (c.home(site) / "canary.csv").write_text("\n".join(["Teil,size,result", *lines]))
            (c.home("B") / "fixed.csv").write_text("sample,class\nrow 3,(none)\n")
            c.lead("study", "canary.csv", "--out=study")
            c.join("B", "--data=canary.csv", "--yes", "--set=dataset.import.corrections=fixed.csv")
            study = study_results(c)
            self.assertLess(study["arms"]["gossip"]["own"]["missed"]["mean"], 0.1)
            self.assertEqual([sum(site["test_samples"]) for site in study["data"]["sites"]], [300, 299])
            for index, (site, sizes) in enumerate((("A", [20, 35]), ("B", [50]))):
                products = read_study(c, site)["arms"]["gossip"]["by_site"][index]["products"]
                self.assertEqual([round(each["mean"][-1]) for each in products if each["mean"]], sizes)

    @needs_backbone
    def test_images_agree_with_one_pc_and_stay_at_their_sites(self):
        with Cluster("ABC", lines=lan.HAS_NAMESPACES) as c:
            images, packets = write_images(c, side=32), []
            if c.switch:
                c.switch.capture = packets
            begin_study(c)
            several, one = study_results(c), json.loads(c.call("one", "study", "all", "--json"))
            self.assert_agree(several, one, ["own", "unseen"])
            for arm in "local", "gossip":  # The covariance of the good patches is pooled.
                for index, site in enumerate("ABC"):
                    here, there = (study["arms"][arm]["by_site"][index] for study in (read_study(c, site), one))
                    for key in GAUSSIAN:
                        for a, b in zip(*(each[key] if isinstance(each[key], list) else [each[key]] for each in (here, there))):
                            self.assertAlmostEqual(a, b, delta=1e-3 * abs(b) + 1e-6, msg=(arm, key))
            c.call("C", "export", str(study_folder(c, "C")), "together.onnx")
            self.assertGreater(c.call("C", "predict", "together.onnx", "canary/dent", "--csv").count(",NG"), 12)

            # The links are encrypted, so what the receivers have stored is searched too.
            wire = b"".join(packets)
            self.assertTrue(not c.switch or b"CURVE" in wire)
            for plain in "canary", "scratch", "schema_version", c.code[:9], c.code[-9:], c.code.replace("-", "")[:8]:
                self.assertFalse(plain.encode() in wire, plain)
            for site in "ABC":
                seen = b"".join([wire, *(contents(c.home(other)) for other in "ABC" if other != site)])
                self.assertFalse(any(pixels[:32] in seen for pixels in images[site][::5]), site)
                self.assertFalse(any(path.stem.encode() in seen for path in c.home(site).glob("canary/*/*1.pgm")), site)

    def test_each_site_counts_parts_by_its_own_views_and_names_its_good_class(self):
        with Cluster("AB") as c:
            write_images(c, defects=16)
            (c.home("B") / "canary/good").rename(c.home("B") / "canary/OK")
            for folder in c.home("B").glob("canary/*"):
                for number, path in enumerate(sorted(folder.iterdir())):
                    path.rename(folder / f"{folder.name}{number // 2}_cam{number % 2}.pgm")
            begin_study(c, "model.id=compact-cnn")
            self.assertEqual([(sum(site["test_samples"]), site["views"]) for site in study_results(c)["data"]["sites"]], [(46, 1), (23, 2)])
            c.call("B", "export", str(study_folder(c, "B")), "b.onnx")
            self.assertEqual(c.call("B", "predict", "b.onnx", "canary/OK", "--csv").count("_cam"), 15)


class Consent(unittest.TestCase):
    def test_the_leader_cannot_copy_a_sites_images(self):
        with Cluster("AB") as c:
            write_images(c)
            shutil.copytree(c.home("A") / "canary", c.home("A") / "x")
            c.invite({"workload": "averaging"}, pcs=3)  # B becomes a member.
            join_study(c, "B")
            c.says("B", "Joined A")
            c.stop("A")
            (c.home("A") / "probe.json").write_text(json.dumps({"schema_version": 1, **PROBE}))
            self.assertIn("built-in", c.call("A", "run", "probe.json", "--pcs=2", *c.listening(), code=2))
            self.assertIn("needs this PC's data", c.call("A", "study", "probe.json", "--pcs=2", *c.listening(), code=2))
            for setting in "training.learning_rate=1e-9", "training.batch=40", "stop.steps=20", "model=" + json.dumps(PROBE["model"]):
                self.assertIn("fixed recipe", c.call("A", "study", "canary", "--pcs=2", f"--set={setting}", *c.listening(), code=2))
            self.assertNotRegex(c.log("B"), "Run began|Study began")

    def test_the_leader_chooses_only_its_own_samples_and_the_site_keeps_a_log(self):
        with Cluster("AB") as c:
            write_tables(c)
            (c.home("A") / "fixed.csv").write_text("sample,class\nrow 3,(none)\n")
            begin_study(c, "dataset.import.corrections=fixed.csv")
            self.assertEqual([sum(site["test_samples"]) for site in study_results(c)["data"]["sites"]], [199, 200])
            self.assertEqual([(line["sender"], line["outcome"]) for line in audit(c, "B") if line["request"] == "study"], [("A", "accepted")])
            self.assertIn("sums of mistakes", [line["what"] for line in audit(c, "B") if line["request"] == "send"])

    def test_a_site_that_nobody_attends_declines_and_is_named(self):
        with Cluster("ABC") as c:
            write_tables(c)
            c.lead("study", "canary.csv", "--out=study")
            join_study(c, "B")
            c.mark()
            c.join("C", "--data=canary.csv")
            c.says("C", "Declined the study.*--yes")
            c.says("A", "gossiplab-cli: C has declined the study. Talk")
            c.took("a site that declines is named")
            c.ends("A", 1)
            c.says("B", "C has declined")
            self.assertEqual(list(c.home("C").glob("runs/*")), [])

    def test_a_site_with_too_few_good_parts_learns_that_before_it_consents(self):
        with Cluster("AB") as c:
            write_images(c)
            for path in sorted(c.home("B").glob("canary/good/*"))[6:]:
                path.unlink()
            begin_study(c, "model.id=compact-cnn")
            c.says("B", "Declined the study. B has too few good parts")
            self.assertEqual([line["outcome"] for line in audit(c, "B") if line["request"] in ("study", "send")], ["refused"])
            c.ends("A", 1)


class Troubles(unittest.TestCase):
    def begin(self, c):
        """Returns when a study of tables is well under way."""
        write_tables(c)
        begin_study(c)
        until(lambda: min(trainings(c, site) for site in c.names) >= 3, "three trainings", 120)
        c.mark()

    def goes_on(self, c, what):
        def begun():  # The sites exchange these before each run of gossip.
            return [sum(line.get("what") == "means and deviations" for line in audit(c, site)) for site in c.names]

        before = begun()
        until(lambda: all(map(int.__gt__, begun(), before)), "all sites to begin a training")
        c.took(what)

    def assert_usable(self, c):
        self.assertLess(study_results(c)["arms"]["gossip"]["own"]["missed"]["mean"], 0.4)  # On one PC it is 0.25.

    @needs_lines
    def test_two_sites_need_not_reach_each_other(self):
        with Cluster("ABC", lines=True) as c:
            c.switch.cuts = {("B", "C"), ("C", "B")}
            self.begin(c)
            self.assert_usable(c)

    @needs_lines
    def test_a_cable_is_out_for_12_seconds(self):
        with Cluster("ABC", lines=True) as c:
            c.switch.firewall("C")
            self.begin(c)
            c.switch.cuts = c.switch.cable("C")
            for site in "AB":
                c.says(site, "open on C.*cable")
            c.took("the others name the PC whose cable is out")
            c.says("C", "cable")
            c.took("that PC asks for its cable to be checked")
            time.sleep(max(0, c.marked_at + 12 - time.monotonic()))  # Real time is under test.
            self.assertNotRegex(c.log("A") + c.log("B"), "(?m)open on [AB]|^[AB]: Is not")
            c.mark()
            c.switch.cuts = set()
            self.goes_on(c, "the study goes on after the cable is back")
            self.assert_usable(c)

    def test_a_member_and_the_leader_are_killed_and_started_again(self):
        with Cluster("ABC", lines=lan.HAS_NAMESPACES) as c:
            self.begin(c)
            c.kill("B")
            c.says("A", "Gossip Lab is open on B")
            c.took("a killed member is named")
            c.mark()
            c.join("B", "--quiet", code="")  # It has consented, so it needs neither --yes nor --data.
            self.goes_on(c, "the study goes on after the member's restart")
            c.mark()
            c.kill("A")
            before = read_study(c, "A")["bytes_sent"]
            c.says("C", r"\bA does not answer")
            c.took("a killed leader is named")
            c.mark()
            c.launch("A", "study", "study", "--resume", "--quiet", *c.listening())
            self.goes_on(c, "the study goes on after the leader's restart")
            self.assert_usable(c)
            self.assertEqual(read_study(c, "A")["bytes_sent"][:3], before[:3])

    def test_a_study_that_the_leader_has_stopped_is_resumed(self):
        with Cluster("AB") as c:
            self.begin(c)
            c.stop("A")
            self.assertIn("--resume", c.log("A"))
            c.launch("A", "study", "study", "--resume", "--quiet", *c.listening())
            self.assert_usable(c)

    @needs_backbone
    def test_a_site_without_the_pretrained_model_is_named_before_anybody_waits(self):
        with Cluster("ABC") as c:
            write_images(c)
            c.environments["C"] = {"XDG_DATA_DIRS": "/nowhere"}
            begin_study(c)
            c.says("C", "gossiplab-cli: .*pretrained model.*Download")
            c.says("A", "C does not have the pretrained model. Download")
            c.took("a site without the pretrained model is named")
            c.says("A", "To go on without C,")
            self.assertEqual([path for site in "AB" for path in c.home(site).glob("cache/**/*features*")], [])


if __name__ == "__main__":
    lan.main()
