# SPDX-License-Identifier: GPL-3.0-or-later
"""Takes studies from the data to the exported model, and checks them against the oracle. Usage: test_study.py [Class[.test]]"""
import csv
import json
import os
import pathlib
import pty
import random
import subprocess
import sys
import tempfile
import unittest

ROOT = pathlib.Path(__file__).resolve().parents[3]
VENV, WEIGHTS = ROOT / "build/venv", ROOT / "build/pretrained/gossiplab/models/dinov2-small.safetensors"
if not VENV.exists():
    print("SKIP: onnxruntime and Pillow are not installed (tests/run.sh --all installs them)")
    sys.exit("CI" in os.environ)
if pathlib.Path(sys.prefix).resolve() != VENV.resolve():
    os.execv(VENV / "bin/python", [VENV / "bin/python", "-B", *sys.argv])
sys.path.append(str(ROOT / "tests/support"))

import cv2
import numpy as np
import study_oracle
from PIL import Image

CLI = os.environ["GOSSIP_CLI"]


def run(*command, code=0, **options):
    ended = subprocess.run(command, capture_output=True, text=True, **options)
    assert ended.returncode == code, (command, ended.returncode, ended.stderr)
    return ended.stderr if code == 2 else ended.stdout


def study(data, out, *options):
    return json.loads(run(CLI, "study", data, "-o", out, "--json", "-q", *options))


def rows_of(text):
    return list(csv.DictReader(text.lstrip("\ufeff").splitlines()))


def write_csv(path, rows, header=("site", "width", "height", "depth", "result")):
    with open(path, "w", newline="") as file:
        csv.writer(file).writerows([header, *rows])


def parts(site, count=300, nominal=20, shift=2.5, good="good", seed=0):
    """Each site has its own kind of defect: one size that is too large or too small."""
    draw, kind, rows = random.Random(f"{site}{seed}"), "ABC".index(site), []
    for _ in range(count):
        sizes, is_bad = [draw.gauss(0, 1) for _ in range(3)], draw.random() < 0.3
        sizes[kind] += is_bad * draw.choice([-shift, shift])
        rows.append([site, *(f"{nominal + 0.02 * size:.5f}" for size in sizes), ["wide", "tall", "deep"][kind] if is_bad else good])
    return rows


def write_images(folder, count, spotted=False):
    """Returns the row and the column of each spot, in the order of the names."""
    os.makedirs(folder)
    draw = np.random.default_rng(list(folder.encode()))
    spots = draw.integers(3, 21, (count, 2))
    for number, (y, x) in enumerate(spots):
        pixels = draw.normal(120, 12, (24, 28))
        # Every part has harmless bright marks. On a bare surface, the heat map can invert.
        for v, u in draw.integers(3, 21, (3, 2)):
            pixels[v - 2:v + 2, u - 2:u + 2] += 80
        if spotted:
            pixels[y - 2:y + 2, x - 2:x + 2] = 20
        Image.fromarray(pixels.clip(0, 255).astype(np.uint8)).save(f"{folder}/{number:03}.png")
    return spots


class InFolder(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        os.chdir(folder.name)

    def check_against_oracle(self, folder):
        ours = json.loads(pathlib.Path(folder, "study.json").read_text())
        page = study_oracle.study(*study_oracle.read(pathlib.Path(folder)), replicates=10000)
        shared = ours["arms"].get("gossip", ours["arms"]["centralized"])
        self.assertEqual(ours["recommendation"], page["verdict"] or "single-site")
        for test in "own", "unseen":
            self.assertEqual(page[test] is None, shared[test] is None)
            for name, expected in (page[test] or {}).items():
                (found,) = [ours[f"{test}_gain"]] if name == "gain" else (ours["arms"]["local"] if name == "alone" else shared)[test].values()
                self.assertAlmostEqual(found["mean"], expected["mean"], 9)
                for end in "low", "high":
                    self.assertAlmostEqual(found[end], expected[end], delta=0.15 * (expected["high"] - expected["low"]))
        for site, threshold in page["thresholds"].items():
            point = shared["by_site"][site]["curve"][ours["stops"].index(ours["false_alarm_rate"])]
            self.assertAlmostEqual(point["threshold"], threshold, 9)
            self.assertAlmostEqual(point["false_alarms"], page["false_alarms"][site], 9)
            classes, good = ours["data"]["classes"], ours["data"]["good_class"]
            _, scores, labels, sites, *_ = study_oracle.read(pathlib.Path(folder))
            wrong = np.bincount(labels[(sites == site) & ((scores > threshold) == (labels == 0))], minlength=len(classes)).tolist()
            wrong.insert(good, wrong.pop(0))  # The oracle puts the good class first.
            self.assertEqual(shared["by_site"][site]["mistakes"], wrong)
            for rate, stop in zip(ours["stops"], shared["by_site"][site]["curve"]):
                defects = scores[(sites == site) & (labels > 0)]
                limit = study_oracle.threshold(scores[(sites == site) & (labels == 0)], rate)
                self.assertAlmostEqual(stop.get("missed", 0) * len(defects), np.sum(defects <= limit), 6)
        return page

    def predict_both_ways(self, files, *options):
        """Returns the verdicts, in which the script must agree with the command."""
        ours, script = rows_of(run(CLI, "predict", "m.onnx", files, "--csv")), rows_of(run(sys.executable, "m.onnx.py", files, *options))
        self.assertEqual([row["verdict"] for row in ours], [row["verdict"] for row in script])
        np.testing.assert_allclose(*([float(row["probability"]) for row in rows] for rows in (ours, script)), atol=1e-3)
        return [row["verdict"] for row in ours]


class Tables(InFolder):
    def test_the_page_follows_from_the_scores(self):
        rows = parts("A") + parts("B", 600) + parts("C", 40)
        write_csv("t.csv", [[f"{row[0]}{i // 3}", *row] for i, row in enumerate(rows)], ["lot", "site", "w", "h", "d", "result"])
        pathlib.Path("p.json").write_text('{"parts_per_month": 1e5, "defect_rate_percent": 2, "missed_defect_cost": 500, "false_alarm_cost": 50}')
        result = study("t.csv", "r", "--set=dataset.import.part_column=lot", "--false-alarms=3%", "--prices=p.json")
        page = self.check_against_oracle("r")
        self.assertGreater(page["unseen"]["gain"]["low"], 0)
        scores = rows_of(pathlib.Path("r/scores.csv").read_text())
        self.assertEqual(len(scores), len(rows))
        self.assertEqual(len({(row["site"], row["part"], row["fold"]) for row in scores}), len({(row["site"], row["part"]) for row in scores}))
        self.assertEqual(json.loads(run(CLI, "study", "r", "--json")), result)
        arm = result["arms"]["local" if page["verdict"] == "alone" else "gossip"]
        good = result["data"]["good_class"]
        missed = sum(sum(site["mistakes"]) - site["mistakes"][good] for site in arm["by_site"])
        defects = sum(sum(site["test_samples"]) - site["test_samples"][good] for site in result["data"]["sites"])
        self.assertIn(f"misses {100 * missed / defects:.0f} %", result["headline"])

        write_csv("one.csv", [row[1:] for row in parts("A", 900)], ["w", "h", "d", "result"])
        self.assertEqual(list(study("one.csv", "one", "--prices=p.json")["arms"]), ["centralized"])
        self.check_against_oracle("one")
        costs, cheapest = study_oracle.costs(*study_oracle.read(pathlib.Path("one"))[1:4], 0.02, 500, 50)
        self.assertIn(f"{100 * cheapest:g} % false alarms cost least: ¥{1.2 * costs[cheapest]:.2g} million", run(CLI, "study", "one"))

        write_csv("kinds.csv", [row for site in "ABC" for row in parts(site, good="round")])
        study("kinds.csv", "kinds")
        self.check_against_oracle("kinds")

    def test_alone_depends_neither_on_other_sites_nor_on_the_order(self):
        own = parts("A")
        own[7][2] = ""
        write_csv("1.csv", own + parts("B"))
        write_csv("2.csv", (own + parts("B", 900, 25) + parts("C", 500, 30))[::-1])
        write_csv("3.csv", (own + parts("B"))[::-1])
        first, others, reversed_rows = (study(f"{n}.csv", f"r{n}", f"--threads={n}")["arms"] for n in (1, 2, 3))
        with_third_kind = others["local"]["by_site"][0]
        self.assertEqual(with_third_kind["mistakes"].pop(0), 0)  # Only C has "deep".
        self.assertEqual(first["local"]["by_site"][0], with_third_kind)
        self.assertEqual(first, reversed_rows)

    def test_the_export_keeps_its_promise_at_each_site(self):
        write_csv("t.csv", parts("A", 1500, 20, 5) + parts("B", 1500, 30, 5))
        for model in "piecewise-linear", "mlp":
            study("t.csv", model, f"--set=model.id={model}", "--set=stop.steps=600")
            self.assertIn("--site", run(CLI, "export", model, "m.onnx", code=2))
            for site, nominal in ("A", 20), ("B", 30):
                new = parts(site, 1000, nominal, 5, seed=1)
                write_csv("new.csv", new)
                if site == "B":
                    switched = rows_of(run(CLI, "predict", "m.onnx", "new.csv", "--csv", "--site=B"))
                run(CLI, "export", model, "m.onnx", "--model=together", "--site", site)
                verdicts = self.predict_both_ways("new.csv")
                rejected, good = np.char.startswith(verdicts, "NG"), np.array([row[-1] == "good" for row in new])
                self.assertTrue(0.02 < rejected[good].mean() < 0.1 and rejected[~good].mean() > 0.95, (model, site, rejected[good].mean()))
            self.assertEqual([row["verdict"] for row in switched], verdicts)
            net = cv2.dnn.readNetFromONNX("m.onnx")
            net.setInput(np.float32([row[1:4] for row in new]))
            np.testing.assert_allclose(net.forward()[:, 0], [float(row["p(good)"]) for row in switched], atol=5e-3)

    def test_each_row_is_judged_by_the_nominal_values_of_its_site_and_product(self):
        def shafts(seed):
            """Only B makes the product 50, and C seldom makes 35."""
            made = ("A", 20, 300), ("A", 35, 300), ("B", 20, 300), ("B", 50, 300), ("C", 20, 300), ("C", 35, 300 if seed else 9)
            return [[site, size, *row[1:]] for site, size, count in made
                    for row in parts(site, count, size + "ABC".index(site) / 10, 6, seed=f"{seed}{site}{size}")]

        header, rows, new = ["工場", "Artikel", "w", "h", "d", "result"], shafts(0), shafts(1)
        for row in rows[::50]:
            row[3] = -9999
        write_csv("t.csv", rows, header)
        self.assertLess(study("t.csv", "r", "--set=stop.steps=900")["arms"]["centralized"]["own"]["missed"]["mean"], 0.05)
        run(CLI, "export", "r", "m.onnx", "--model=together", "--site=A")
        write_csv("new.csv", new, header)
        rejected = np.char.startswith(self.predict_both_ways("new.csv"), "NG").reshape(6, 300)
        for found, good in zip(rejected, np.array([row[-1] == "good" for row in new]).reshape(6, 300)):
            self.assertTrue(found[good].mean() < 0.2 and found[~good].mean() > 0.9, (found[good].mean(), found[~good].mean()))

        write_csv("odd.csv", [["D", 20, 20, 20, 20], ["", 20, 20, 20, 20], ["A", 50, 50, 50, 50], ["A", 7, 7, 7, 7], ["B", 50, "", 50.1, 50.1]], header[:-1])
        self.assertEqual(self.predict_both_ways("odd.csv")[-1], "OK?")
        for command in (CLI, "predict", "m.onnx", "--csv"), (sys.executable, "m.onnx.py"):
            for row, words in zip(rows_of(run(*command, "odd.csv")), ("a site", "a site", "a product", "a product", "is missing")):
                self.assertIn(words, row["warning"])

    def test_a_few_bad_lots_promise_nothing(self):
        draw = random.Random(1)
        write_csv("t.csv", [[2601 + lot, f"{draw.gauss(0, 1):.3f}", "NG" if lot in (2, 5) and draw.random() < 0.95 else "OK"]
                            for lot in range(8) for _ in range(60)], ["ロットNo", "w", "result"])
        self.assertGreater(study("t.csv", "r")["arms"]["centralized"]["own"]["missed"]["mean"], 0.5)
        self.assertEqual(len({(row["part"], row["fold"]) for row in rows_of(pathlib.Path("r/scores.csv").read_text())}), 8)
        write_csv("three.csv", [[i % 3, *row[1:]] for i, row in enumerate(parts("A"))], ["lot", "w", "h", "d", "result"])
        self.assertIn("a lot counts as one part", run(CLI, "study", "three.csv", "-o", "three", code=2))

    def test_noise_and_leaks_get_no_verdict(self):
        rows = [row for site in "ABC" for row in parts(site, shift=0)]
        write_csv("noise.csv", rows)
        self.assertEqual(study("noise.csv", "r")["recommendation"], "not-usable")
        write_csv("leak.csv", [[*row[:3], "OK" if row[4] == "good" else "NG", row[4]] for row in rows], ["site", "w", "h", "judged", "defect"])
        self.assertEqual(study("leak.csv", "leak")["recommendation"], "check-data")

    def test_a_study_is_repeated_with_a_list_of_corrections(self):
        write_csv("t.csv", parts("A"))
        study("t.csv", "first", "--false-alarms=10%")
        self.assertIn("has no corrections.csv", run(CLI, "study", "first", "--repeat", code=2))
        before = {row["sample"]: row for row in rows_of(pathlib.Path("first/scores.csv").read_text())}
        wrong, gone = [name for name, row in before.items() if row["class"] == "good"][:2]
        write_csv("first/corrections.csv", [[wrong, "wide"], [gone, "(none)"]], ["sample", "class"])
        os.rename("first", "moved")
        second = study("moved", "second", "--repeat")
        after = {row["sample"]: row for row in rows_of(pathlib.Path("second/scores.csv").read_text())}
        self.assertEqual({name: row["fold"] for name, row in after.items()}, {name: row["fold"] for name, row in before.items() if name != gone})
        self.assertEqual((after[wrong]["class"], second["false_alarm_rate"]), ("wide", 0.1))
        self.assertEqual(second["repeat"]["after"]["defects"], sum(row["class"] == "wide" for row in after.values()))
        os.rename("second", "moved-too")
        self.assertEqual(study("moved-too", "third", "--repeat")["repeat"]["before"], second["repeat"]["after"])

    def test_a_left_out_row_does_not_return_unnoticed(self):
        """Many rows have the same measurements, so the correction cannot follow its row when the table is sorted."""
        draw, rows = random.Random(1), []
        for number in range(600):
            diameter, length = draw.gauss(0, 1), draw.gauss(0, 1)
            rows.append([f"SN{number:04}", f"{20 + 0.02 * diameter:.2f}", f"{5 + 0.1 * length:.1f}",
                         "NG" if diameter + draw.gauss(0, 0.6) > 1.4 else "OK"])
        header = "serial", "diameter", "length", "result"
        write_csv("t.csv", rows, header)
        study("t.csv", "r", "--set=stop.steps=300")
        write_csv("r/corrections.csv", [["row 380", "(none)", "NG", "xd4987f79958823e8"]], ["sample", "class", "was", "content"])
        self.assertEqual(sum(study("r", "control", "--repeat")["data"]["sites"][0]["test_samples"]), 599)
        write_csv("t.csv", rows[::-1], header)
        self.assertRegex(" ".join(run(CLI, "study", "r", "--repeat", "-o", "sorted").split()), "Corrections that were not used.* row 380")

    def test_a_setting_is_used_refused_or_its_replacement_printed(self):
        def notes(*command):
            return " ".join(subprocess.run([CLI, *command], capture_output=True, text=True, check=True).stderr.split())

        good, bad = ([row[1:] for row in parts("A") if (row[-1] == "good") == wanted] for wanted in (True, False))
        write_csv("one.csv", good[:80] + bad[:40], ["w", "h", "d", "result"])
        write_csv("sites.csv", parts("A") + parts("B"))
        refused = {"one.csv": ["network.loss=0.5", "topology.id=ring", "protocol.id=gosgd", "protocol.probability=0.3", "clock=live",
                               "network.compression=bf16", "workers.speed=[1,1,2]", "dataset.partition.kind=dirichlet", "dataset.path=sites.csv"],
                   "sites.csv": ["dataset.partition.kind=dirichlet", "dataset.partition.kind=iid", "workers.step_ms=measure", "workers.count=4"]}
        for data, settings in refused.items():
            for setting in settings:
                self.assertIn(setting.split("=")[0] + " has no effect", run(CLI, "study", data, "-o", "n", "--set", setting, code=2), setting)
        study("sites.csv", "lossy", "--set=network.loss=0.1", "--set=stop.steps=100")

        self.assertIn("training.batch=96 and stop.steps=100", notes("study", "one.csv", "-o", "r", "--set=training.batch=32", "--set=stop.steps=300"))
        self.assertIn("set to 2.5 % false alarms instead of 0.1 %", notes("export", "r", "m.onnx", "--false-alarms=0.001"))
        self.assertNotIn("instead of", notes("export", "r", "m.onnx"))
        scenario = json.loads(pathlib.Path("r/scenario.json").read_text())
        scenario["network"]["loss"] = 0.5
        pathlib.Path("r/lossy.json").write_text(json.dumps(scenario))
        self.assertRegex(notes("study", "r/lossy.json", "-o", "file"), "does not use .*network.loss")

    def test_rows_in_time_order_make_one_fold(self):
        write_csv("t.csv", parts("A") + parts("B"))
        self.assertEqual(study("t.csv", "r", "--set=dataset.split.time_order=yes")["data"]["folds"], 1)
        self.check_against_oracle("r")

    def test_the_page_does_not_hide_scarce_samples(self):
        good, bad = ([row for row in parts("A") if (row[-1] == "good") == wanted] for wanted in (True, False))
        write_csv("few-good.csv", good[:9] + bad + parts("B"))
        self.assertIn("is set to reject 5 % to 20 % of", " ".join(run(CLI, "study", "few-good.csv", "-o", "a").split()))
        write_csv("few-bad.csv", good + bad[:3])
        self.assertNotIn("Try the model", run(CLI, "study", "few-bad.csv", "-o", "b"))

    def test_refusals_change_nothing(self):
        write_csv("t.csv", parts("A"))
        study("t.csv", "r")
        run(CLI, "export", "r", "m.onnx")
        os.symlink("t.csv", "link.csv")
        os.mkdir("old")
        pathlib.Path("old/study.json").write_text('{"schema_version": 2}')
        before = {path: path.read_bytes() for path in pathlib.Path().rglob("*.*")}
        for command, words in {"export r t.csv": "input", "export r ./link.csv": "input", "data t.csv --csv t.csv": "input",
                               "data t.csv --scenario t.csv": "input", "export r r/models/centralized-all.onnx": "input",
                               "predict r t.csv": "gossiplab-cli export", "study t.csv -o r": "--resume", "study r --set seed=2": "existing",
                               "study t.csv --set model.init=m.onnx -o n": "model.init", "study old": "another version",
                               "export old m.onnx": "another version", "export r m.onnx --fixed-size": "of images"}.items():
            self.assertIn(words, run(CLI, *command.split(), code=2), command)
        self.assertEqual({path: path.read_bytes() for path in pathlib.Path().rglob("*.*")}, before)


class Images(InFolder):
    def test_a_part_has_the_score_of_its_worst_view(self):
        """One of three cameras sees the defect. At site B, only that image is labeled as one."""
        draw = np.random.default_rng(1)
        for site, number, camera in ((site, number, camera) for site in "AB" for number in range(45) for camera in range(3)):
            is_bad = number < 15
            shows = is_bad and camera == number % 3
            path = pathlib.Path("data", site, "NG" if shows or (is_bad and site == "A") else "OK", f"SN{number:02}_cam{camera + 1}.png")
            path.parent.mkdir(parents=True, exist_ok=True)
            pixels = draw.normal(120, 12, (16, 16))
            pixels[6:10, 6:10] -= 90 * shows
            Image.fromarray(pixels.clip(0, 255).astype(np.uint8)).save(path)
        result = study("data", "r", "--set=model.id=softmax", "--set=stop.steps=200", "--set=dataset.import.levels=[site,class]",
                       "--set=dataset.import.size=[16,16]", "--set=training.learning_rate=0.01")
        self.assertEqual([(site["test_samples"], site["views"]) for site in result["data"]["sites"]], [([15, 30], 3)] * 2)
        missed = study_oracle.study(*study_oracle.read(pathlib.Path("r")))["own"]["together"]["mean"]
        self.assertAlmostEqual(result["arms"]["gossip"]["own"]["missed"]["mean"], missed, 9)
        self.assertLess(missed, 0.1)
        worst = {f"SN{number:02}_cam{number % 3 + 1}.png" for number in range(15)}
        scores = rows_of(pathlib.Path("r/scores.csv").read_text())
        self.assertEqual({pathlib.Path(row["sample"]).name for row in scores if row["class"] == "NG"}, worst)
        run(CLI, "export", "r", "m.onnx", "--model=together", "--site=B", "--fixed-size")
        for command in (CLI, "predict", "m.onnx", "--csv"), (sys.executable, "m.onnx.py"):
            rows = rows_of(run(*command, "data/B"))
            self.assertEqual((len(rows), {row["warning"] for row in rows}), (45, {""}))
            self.assertLessEqual(worst, {pathlib.Path(row["file"]).name for row in rows if row["verdict"] == "NG"})

    def test_good_images_alone_are_imported_and_a_refusal_says_what_is_needed(self):
        for folder in "named/OK", "plain", "unnamed/images", "sites/A/OK", "sites/B/OK", "split/train/OK", "split/test/OK", "bad/scratch":
            write_images(folder, 12)
        for folder in "named", "plain", "unnamed", "sites", "split":
            text = run(CLI, "data", folder, "--scenario", f"{folder}.json")
            self.assertIn("all taken as good parts", text)
            self.assertNotIn("two classes", text)
        self.assertIn("fewer than two classes", run(CLI, "data", "bad", code=2))
        self.assertIn("pretrained model", run(CLI, "run", "plain.json", "-o", "run", code=2))
        self.assertIn("pretrained model", run(CLI, "study", "plain", "-o", "r", "--set=model.id=softmax", code=2))
        write_csv("t.csv", [row for row in parts("A") if row[-1] == "good"])
        self.assertIn("needs rows of defective", run(CLI, "data", "t.csv", code=2))

    @unittest.skipUnless(WEIGHTS.exists() or "CI" in os.environ, "the pretrained weights are not installed")
    def test_the_heat_map_lies_on_the_defect(self):
        write_images("data/良品", 40)
        write_images("data/不良", 30, True)
        spots = write_images("new", 10, True)
        study("data", "r", f"--set=model.backbone={WEIGHTS}", "--set=stop.steps=600", "--set=dataset.import.size=[24,28]",
              "--set=model.backbone_precision=float32")  # The script computes with floats, and must draw the same.
        self.assertIn("stretch", pathlib.Path("r/scenario.json").read_text())
        self.check_against_oracle("r")
        run(CLI, "export", "r", "m.onnx", "--heat-map", "--fixed-size")
        answers = json.loads(run(CLI, "predict", "m.onnx", "new", "--json", "--heat-maps=ours"))["answers"]
        peaks = np.array([np.unravel_index(np.argmax(each["heat_map"]), (6, 7)) for each in answers])
        self.assertGreaterEqual((abs(4 * peaks + 2 - spots).max(1) <= 4).sum(), 8)
        rejected = [n for n, verdict in enumerate(self.predict_both_ways("new", "--heat-maps=script")) if verdict == "NG"]
        self.assertGreaterEqual(len(rejected), 8)  # The harmless marks look unusual too, so about one spot in ten is missed.
        for name in (f"{n + 1}-{n:03}.png" for n in rejected):
            np.testing.assert_allclose(*(np.asarray(Image.open(f"{way}/{name}"), int) for way in ("ours", "script")), atol=2)

    @unittest.skipUnless(WEIGHTS.exists() or "CI" in os.environ, "the pretrained weights are not installed")
    def test_training_alone_gets_a_fair_chance_on_tiny_images(self):
        """A site's few patches fit its own Gaussian far better than new ones, which must not mislead its head."""
        draw = np.random.default_rng(4)
        for site in "AB":
            for number, kind in enumerate(["OK"] * 30 + ["dent"] * 20):
                pixels = draw.normal(120, 10, (16, 16)) + 20 * np.sin(np.arange(16) / {"A": 2, "B": 0.5}[site] + draw.uniform(0, 6))
                y, x = draw.integers(4, 10, 2)
                pixels[y:y + 3, x:x + 3] -= 80 * (kind == "dent")
                os.makedirs(f"data/site_{site}/{kind}", exist_ok=True)
                Image.fromarray(pixels.clip(0, 255).astype(np.uint8)).save(f"data/site_{site}/{kind}/{site}{number}.png")
        result = study("data", "r", f"--set=model.backbone={WEIGHTS}")
        self.assertLess(result["arms"]["local"]["own"]["missed"]["mean"], 0.2)
        self.assertNotEqual(result["recommendation"], "together")

        # Each site's export of the shared model knows the good images of that site, and no others.
        for site in "AB":
            run(CLI, "export", "r", f"{site}.onnx", "--model=together", f"--site=site_{site}")
            self.assertEqual([*json.loads(pathlib.Path(f"{site}.onnx.json").read_text())["site_thresholds"]], [f"site_{site}"])
        own, other = ([float(row["score"]) for row in rows_of(run(CLI, "predict", f"{site}.onnx", "data/site_B/OK", "--csv", "-q"))]
                      for site in "BA")
        self.assertLess(np.mean(own), np.mean(other) - 1)

    def test_questions_are_asked_on_a_terminal_and_blank_frames_are_doubted(self):
        for name in "OK", "OK_added", "NG":
            write_images(f"data/{name}", 20, name == "NG")
        short = "--set=model.id=softmax", "--set=stop.steps=90"
        self.assertEqual(study("data", "script", *short)["recommendation"], "check-data")
        keyboard, terminal = pty.openpty()
        os.write(keyboard, b"nonsense\n2\n\x04")
        data = json.loads(subprocess.check_output([CLI, "study", "data", "-o", "r", "--json", "-q", *short], stdin=terminal, stderr=terminal))["data"]
        self.assertEqual((data["classes"], data["sites"][0]["test_samples"], data["to_fix"]), (["NG", "OK"], [20, 40], []))

        run(CLI, "export", "r", "m.onnx", "--fixed-size")
        os.mkdir("new")
        for noise in 0, 1, 3, 24:
            Image.fromarray(np.random.default_rng(0).normal(120, noise, (24, 28)).astype(np.uint8)).save(f"new/{noise:02}.png")
        self.assertEqual([verdict.endswith("?") for verdict in self.predict_both_ways("new")], [True, True, True, False])
        pathlib.Path("new/phone.heic").write_bytes(b"\0\0\0\x18ftypheic")
        self.assertRegex(run(sys.executable, "m.onnx.py", "new", code=1), "(?s)^\ufefffile.*phone.heic")

    def test_an_open_question_about_sites_does_not_hide_a_shortcut(self):
        draw = np.random.default_rng(1)
        for number in range(120):
            is_bad = number < 45
            pixels = draw.normal(80 if is_bad else 140, 12, (16, 16)).astype(np.uint8)
            for sites in "open/lot_", "plain/", "named/site_":
                path = pathlib.Path(sites + "ABC"[number % 3], "NG" if is_bad else "OK", f"{number}.png")
                path.parent.mkdir(parents=True, exist_ok=True)
                Image.fromarray(pixels).save(path)
        for folder, is_asked in ("open", True), ("plain", False), ("named", False):
            text = run(CLI, "study", folder, "-o", f"{folder}-study", "--set=model.id=softmax", "--set=stop.steps=30")
            top = " ".join(text.split("Next step")[0].split())
            self.assertIn("Brightness alone", top)
            self.assertEqual("Are these folders sites?" in top, is_asked)

    def test_names_are_shown_in_fields_and_one_can_be_the_part(self):
        for kind in "OK", "NG":
            write_images(f"parts/{kind}", 24, spotted=kind == "NG")
            for number, image in enumerate(sorted(pathlib.Path("parts", kind).iterdir())):
                image.rename(image.with_name(f"{number % 2}_{kind[0]}{number // 2:02}.png"))
        text = " ".join(run(CLI, "data", "parts").split())
        self.assertIn("Names folder field1 field2 OK/ 0 O00", text)
        self.assertIn('Part field2. Images that share a name such as "N00" count as one part (parts: 24).', text)
        text = " ".join(run(CLI, "data", "parts", "--set=dataset.import.part_pattern=(none)").split())
        self.assertIn("Part no field of the names Choose with --set dataset.import.part_pattern=", text)

    def test_a_small_validation_folder_leads_to_five_folds(self):
        for split, good, bad in ("train", 60, 15), ("validation", 20, 5):
            for number in range(good + bad):
                path = pathlib.Path("parts", split, "good" if number < good else "broken", f"{number}.png")
                path.parent.mkdir(parents=True, exist_ok=True)
                Image.fromarray(np.random.default_rng([good, number]).integers(0, 255, (16, 16), np.uint8)).save(path)
        setting, quick = "dataset.import.split_column=(none)", ["--set=model.id=softmax", "--set=stop.steps=30"]
        self.assertIn(f"Test all in five folds: --set '{setting}'", run(CLI, "data", "parts"))
        self.assertIn(f"“Test all in five folds” in step 1 ({setting})", " ".join(run(CLI, "study", "parts", "-o", "given", *quick).split()))
        self.assertIn("Each of the 100 samples", run(CLI, "study", "parts", "-o", "folds", "--set", setting, *quick))

    def test_a_refusal_says_what_was_found(self):
        for split in "train", "valid":
            write_images(f"text/{split}/images", 6)
            write_images(f"columns/{split}", 6)
            write_csv(f"columns/{split}/_classes.csv", [[f"{n:03}.png", n % 2, 1 - n % 2] for n in range(6)], ["filename", "OK", "dent"])
        self.assertIn("all taken as good parts", run(CLI, "data", "text"))
        for image in pathlib.Path("text").rglob("*.png"):
            image.with_suffix(".txt").write_text("0 0.5 0.5 0.1 0.1")
        write_images("boxes", 6)
        write_csv("boxes/list.csv", [[f"{n:03}.png", "ab"[n % 2], n, n, 9, 9] for n in range(6)], ["file", "class", "xmin", "ymin", "xmax", "ymax"])
        for folder, words in ("text", "object detection"), ("boxes", "object detection"), ("columns", "one column per class"):
            self.assertIn(words, run(CLI, "data", folder, code=2))


if __name__ == "__main__":
    unittest.main()
