# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests the study on several PCs against the study of the same data on one. Usage: test_site_study.py [Class[.test]]"""
import json
import os
import random
import shutil
import subprocess
import unittest
import unittest.mock

import lan
from lan import Cluster, until
from test_own_data import options_in, write_table
from test_results import PRETRAINED

SIDE = 16
DEFECTS = {"A": ("scratch", 2), "B": ("scratch", 7), "C": ("dent", 12)}  # The class and the first of its striped rows.
SETTINGS = [f"--set={each}" for each in (
    "model.id=softmax", "stop.steps=300", "training.learning_rate=0.01", f"dataset.import.size=[{SIDE},{SIDE}]",
    "training.augment.flip=false", "training.augment.flip_vertical=false", "training.augment.shift=0")]
GAUSSIAN = "mean", "deviation", "heat_gain", "heat_offset"
JOIN = "--join=plant.net/owner.member"


def write_site(folder, site):
    """Writes noisy images. Each site has its defects in other rows. Returns the pixels of the defects.

    A defect keeps the mean brightness. Otherwise a lone model finds most defects of the other sites by that alone.
    """
    chance, (defect, row), images = random.Random(site), DEFECTS[site], []
    for name in "good", defect:
        (folder / site / name).mkdir(parents=True)
        for number in range(100):
            stripes = [(-70, 70)[i % 2] if name == defect and 0 <= i // SIDE - row < 2 else 0 for i in range(SIDE * SIDE)]
            pixels = bytes(chance.randrange(70, 186) + stripe for stripe in stripes)
            (folder / site / name / f"canary{chance.getrandbits(40):x}.pgm").write_bytes(b"P5 %d %d 255\n" % (SIDE, SIDE) + pixels)
            images += [pixels] if name == defect else []
    return images


def start_sites(c, consenting, late=""):
    """Gives each PC its own folder with its member file, policy and data. Returns the defects by site.

    The sites in `late` keep their models private for more steps than the others, so they refuse the first messages.
    """
    images = {}
    for site in DEFECTS:
        images[site] = write_site(c.folder / "all", site)
        home = c.folder / f"home-{site}"
        home.mkdir()
        (c.folder / f"{site}.member").rename(home / f"{site}.member")
        policy = {"share_lone_model": site in consenting, "min_steps": 40 if site in late else 20}
        (home / "node.json").write_text(json.dumps({"data": f"../all/{site}", "policy": policy}))
        c.node(site, member=f"home-{site}/{site}")
    wait_for_nodes(c)
    return images


def wait_for_nodes(c):
    until(lambda: all(pc["heard_ago_s"] is not None for pc in c.status().values()), "all nodes")


def contents(folder):
    return b"".join(path.read_bytes() for path in folder.glob("**/*") if path.is_file())


def finished_runs(c):
    record = c.folder / "sites/study.json"
    return [each for each in json.loads(record.read_text())["bytes_sent"] if each is not None] if record.exists() else []


class SiteStudy(unittest.TestCase):
    def test_each_site_counts_parts_by_its_own_views(self):
        with Cluster("ABC", nodes=False) as c:
            start_sites(c, consenting="ABC")
            for folder in c.folder.glob("all/B/*"):
                for number, path in enumerate(sorted(folder.iterdir())):
                    path.rename(folder / f"{folder.name}{number // 2}_cam{number % 2}.pgm")
            study = json.loads(c.call("study", "all/A", JOIN, *c.finding(), *SETTINGS, "--out=sites", "--json"))
            self.assertEqual([(sum(site["test_samples"]), site["views"]) for site in study["data"]["sites"]], [(200, 1), (100, 2), (200, 1)])
            own = next(c.folder.glob("B/studies/*"))
            self.assertEqual(len(lan.rows(own / "scores.csv")), 100)
            c.call("export", str(own), "b.onnx", "--model=together", "--site=B")
            self.assertEqual(c.call("predict", "b.onnx", "all/B/good", "--csv").count("_cam"), 50)

    def test_it_agrees_with_one_pc_and_the_data_stay(self):
        with Cluster("ABC", lines=lan.HAS_NAMESPACES, nodes=False) as c:
            images = start_sites(c, consenting="ABC")
            packets = []
            if c.switch:
                c.switch.capture = packets
            several = json.loads(c.call("study", "all/A", JOIN, *c.finding(), *SETTINGS, "--out=sites", "--json"))
            one = json.loads(c.call("study", "all", *SETTINGS, "--out=one", "--json"))

            self.assertEqual(several, json.loads((c.folder / "sites/study.json").read_text()))
            self.assertEqual(several.keys(), one.keys())
            self.assertEqual(several["data"]["sites"], one["data"]["sites"])
            self.assertEqual(several["arms"]["local"], one["arms"]["local"])
            for arm in "local", "gossip", "centralized":
                for test in "own", "unseen":
                    here, there = (study["arms"][arm][test]["missed"] for study in (several, one))
                    self.assertLessEqual(max(here["low"], there["low"]), min(here["high"], there["high"]), (arm, test, here, there))
            self.assertGreater(several["unseen_gain"]["low"], 0)  # No site can know the defects of the others alone.
            self.assertRegex(c.call("study", "sites"), "(?s)^A, B, C\n.*All-reduce")
            c.call("export", "sites", "lone.onnx", "--model=alone", "--site=B")
            c.call("export", "sites", "together.onnx", "--model=together", "--site=B")
            self.assertEqual(c.call("predict", "together.onnx", "all/C/dent", "--csv").count("canary"), 100)

            # The links are encrypted, so what the receivers have stored is searched too.
            led, wire = contents(c.folder / "sites"), b"".join(packets)
            self.assertEqual(len(lan.rows(next(c.folder.glob("B/studies/*/scores.csv")))), 200)
            for text in led, wire:
                self.assertFalse(b"canary" in text)
            for site in "ABC":
                seen = b"".join([wire, led, *(contents(c.folder / other) for other in "ABC" if other != site)])
                self.assertFalse(any(pixels[:32] in seen for pixels in images[site][::5]), site)

    @unittest.skipUnless("CI" in os.environ or any(PRETRAINED.glob("*/models/dinov2-small.safetensors")), "the pretrained weights are not installed")
    def test_the_sites_pool_the_covariance_of_their_good_patches(self):
        with Cluster("ABC", nodes=False) as c, unittest.mock.patch.dict(
                os.environ, XDG_CACHE_HOME=str(c.folder / "cache"), XDG_DATA_DIRS=str(PRETRAINED)):
            start_sites(c, consenting="ABC")
            several = json.loads(c.call("study", "all/A", JOIN, *c.finding(), "--out=sites", "--json"))
            one = json.loads(c.call("study", "all", "--out=one", "--json"))
            for arm in "local", "gossip", "centralized":
                for here, there in zip(*(study["arms"][arm]["by_site"] for study in (several, one))):
                    self.assertEqual([here[key] for key in GAUSSIAN], [there[key] for key in GAUSSIAN], arm)
                here, there = (study["arms"][arm]["own"]["missed"] for study in (several, one))
                self.assertLessEqual(max(here["low"], there["low"]), min(here["high"], there["high"]), (arm, here, there))
            self.assertNotEqual(*(several["arms"][arm]["by_site"][0]["deviation"] for arm in ("local", "gossip")))
            self.assertGreater(several["bytes_sent"][0], 2 * 3 * 887_040)
            c.call("export", "sites", "together.onnx", "--model=together", "--site=C")
            self.assertGreater(c.call("predict", "together.onnx", "all/C/dent", "--csv").count(",NG"), 90)

    def test_it_resumes_and_keeps_lone_models_without_consent(self):
        with Cluster("ABC", lines=lan.HAS_NAMESPACES, nodes=False) as c:
            start_sites(c, consenting="AC", late="B")  # All-reduce must wait for B.
            leader = lan.spawn([*c.on("owner"), "study", "all/A", JOIN, *c.finding(), *SETTINGS, "--out=sites"],
                               cwd=c.folder, stdout=subprocess.DEVNULL)
            until(lambda: len(finished_runs(c)) >= 4 or leader.poll() is not None, "four runs", 180)
            leader.kill()
            leader.wait()
            before = finished_runs(c)
            self.assertGreaterEqual(len(before), 4)
            c.kill("B")
            c.node("B", member="home-B/B")
            wait_for_nodes(c)

            self.assertIn("--join", c.call("study", "sites", "--resume", code=2))
            text = " ".join(c.call("study", "sites", "--resume", JOIN, *c.finding()).split())
            self.assertIn("were not tested", text)
            self.assertEqual(finished_runs(c)[:len(before)], before)
            self.assertEqual(len(finished_runs(c)), 15)
            study = json.loads((c.folder / "sites/study.json").read_text())
            self.assertTrue(study["is_complete"])
            self.assertIsNone(study["arms"]["local"]["unseen"])
            self.assertFalse([*c.folder.glob("sites/models/local2-*"), *c.folder.glob("[AC]/studies/*/models/local2-*")])
            self.assertIn("share_lone_model", c.call("export", "sites", "lone.onnx", "--model=alone", "--site=B", code=2))
            c.call("export", str(next(c.folder.glob("B/studies/*"))), "lone.onnx", "--model=alone")

    def test_it_does_not_start_on_doubtful_data(self):
        with Cluster("ABC", nodes=False) as c:
            start_sites(c, consenting="")
            command = "study", "all/A", JOIN, *c.finding(), *SETTINGS, "--out=sites"
            shutil.copytree(c.folder / "all/B/scratch", c.folder / "all/C/missing_label")
            why = " ".join(c.call(*command, code=1).split())
            self.assertRegex(why, "C has an open question.*masks")
            self.assertNotIn("canary", why)
            shutil.rmtree(c.folder / "all/C/missing_label")
            (c.folder / "all/C/good").rename(c.folder / "all/C/OK")
            self.assertIn("The classes differ", c.call(*command, code=1))

    def test_a_table_is_studied_and_its_cells_stay(self):
        with Cluster("AB", nodes=False) as c:
            for site in "AB":
                write_table(c.folder / f"{site}.csv", ["ohm", "volt", "result"], ["m1"], lambda r: r.gauss(700, 20))
                (c.folder / f"{site}-fixed.csv").write_text("sample,class\nrow 2,(none)\n" + "row 3,OK\n" * (site == "B"))
                c.node(site, f"--data={site}.csv", f"--corrections={site}-fixed.csv")
            wait_for_nodes(c)
            command = "study", "A.csv", JOIN, *c.finding(), "--set=stop.steps=150", "--out=sites", "--json"
            listed = options_in(c.call(*command, code=1))  # The class names are cells, so the user must list them.
            study = json.loads(c.call(*command, *(f"--set={each}" for each in listed)))
            self.assertTrue(study["is_complete"] and study["data"]["is_table"])
            self.assertEqual((study["data"]["labels_changed"], study["data"]["samples_left_out"]), (1, 2))
            self.assertLess(study["arms"]["gossip"]["own"]["missed"]["mean"], 0.1)  # The classes are 10 deviations apart.
            c.call("export", "sites", "together.onnx", "--model=together", "--site=B")
            self.assertGreater(c.call("predict", "together.onnx", "B.csv", "--csv").count("\n"), 200)
            led = contents(c.folder / "sites")
            self.assertNotIn(b"fixed.csv", led)
            self.assertFalse([row for row in lan.rows(c.folder / "B.csv") if row["volt"].encode() in led])

    def test_each_pc_tells_the_nominal_values_of_its_products(self):
        with Cluster("AB", nodes=False) as c:
            for site, sizes in ("A", (20, 35)), ("B", (50, 50)):
                chance = random.Random(site)
                rows = [f"T{sizes[i % 2]},{chance.gauss(sizes[i % 2] + 0.1 * (i % 5 == 0), 0.02):.4f},{'OK' if i % 5 else 'NG'}" for i in range(300)]
                (c.folder / f"{site}.csv").write_text("\n".join(["Teil,size,result", *rows]))
                c.node(site, f"--data={site}.csv")
            wait_for_nodes(c)
            study = json.loads(c.call("study", "A.csv", JOIN, *c.finding(), "--set=stop.steps=150", "--out=sites", "--json",
                                      '--set=dataset.classes=["NG","OK"]', '--set=dataset.import.categories={"Teil":["T20","T35","T50"]}'))
            self.assertLess(study["arms"]["gossip"]["own"]["missed"]["mean"], 0.1)
            means = [[round(each["mean"][-1]) for each in site["products"] if each["mean"]] for site in study["arms"]["gossip"]["by_site"]]
            self.assertEqual(means, [[20, 35], [50]])

    @unittest.skipUnless(lan.HAS_NAMESPACES, "no right to make network namespaces")
    def test_it_warns_of_a_link_that_is_too_slow(self):
        with Cluster("ABC", lines=True, nodes=False) as c:
            start_sites(c, consenting="")
            c.switch.mbps = 2  # Every site tries to send 12 kB per millisecond.
            hasty = [f"--set={each}" for each in (
                "dataset.import.size=[32,32]", "network.compression=none", "stop.steps=600", "workers.step_ms=1", "protocol.probability=1")]
            leader = lan.spawn([*c.on("owner"), "study", "all/A", JOIN, *SETTINGS, *hasty, "--out=sites"],
                               cwd=c.folder, stdout=subprocess.DEVNULL, stderr=subprocess.PIPE, text=True)
            until(lambda: len(finished_runs(c)) >= 1 or leader.poll() is not None, "the first run of gossip", 180)
            leader.terminate()
            # It is a warning in the study, or an error if the link has also spoiled the final averaging.
            self.assertIn("Fewer than half of the models", leader.communicate()[1] + contents(c.folder / "sites").decode(errors="replace"))

    def test_a_run_without_progress_ends_it(self):
        with Cluster("ABC", lines=lan.HAS_NAMESPACES, nodes=False) as c:
            start_sites(c, consenting="")
            stuck = ["--set=workers.step_ms=60000", "--set=nodes.dead_after_s=2.5"]
            why = " ".join(c.call("study", "all/A", JOIN, *c.finding(), *SETTINGS, *stuck, "--out=sites", code=1).split())
            self.assertIn("no progress for 25 s", why)
            self.assertIn("resume the study", why)
            until(lambda: all(pc["state"] != "running" for pc in c.status().values()), "the run to be stopped")


if __name__ == "__main__":
    lan.main()
