# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests that real nodes agree on one preprocessing and keep their cells. Usage: test_own_data.py [Class[.test]]"""
import csv
import json
import random
import re
import shlex
import struct
import unittest

import lan
from lan import Cluster, until

SCENARIO = {"model": {"id": "softmax"}, "workers": {"count": 3, "step_ms": 10}, "protocol": {"id": "gosgd", "probability": 0.3},
            "training": {"clip_norm": 0, "batch": 16}, "stop": {"steps": 600}, "recording": {"every_s": 0.1}, "evaluation": {"every_s": 0.3}}


def write_images(folder, side=8, glare=0, white=65535):
    """Writes 12-bit images in 16-bit files: good parts are near 1000, burnt ones near 1300. `glare` is one bright pixel."""
    chance = random.Random(folder.name)
    for name, level in ("good", 1000), ("burnt", 1300):
        (folder / name).mkdir(parents=True)
        for number in range(40):
            values = [glare if glare and number == i == 0 else level + chance.randrange(-100, 100) for i in range(side * side)]
            # An 8-bit image is as bright as a 16-bit one in the agreed range, or the sites would contradict each other.
            pixels = struct.pack(f">{side * side}H", *values) if white > 255 else bytes((value - 900) * 255 // 900 for value in values)
            (folder / name / f"canary-{number}.pgm").write_bytes(b"P5 %d %d %d\n" % (side, side, white) + pixels)


def write_table(path, columns, machines, volts, separator=",", decimal=".", encoding="utf-8"):
    """Writes rows whose class follows from the column ohm, which is missing in some. Returns the classes."""
    chance, rows = random.Random(path.name), []
    for i in range(200):
        rows.append({"ohm": "" if i % 50 == 7 else f"{chance.gauss(50 + 20 * (i % 2), 2):.3f}".replace(".", decimal),
                     "machine": chance.choice(machines), "volt": f"{volts(chance):.4f}".replace(".", decimal),
                     "customer": f"canary-{i % 3}", "result": ("OK", "NG")[i % 2]})
    with open(path, "w", encoding=encoding, newline="") as file:
        writer = csv.DictWriter(file, columns, extrasaction="ignore", delimiter=separator)
        writer.writeheader()
        writer.writerows(rows)
    return [row["result"] for row in rows]


def options_in(refusal):
    return shlex.split(refusal[refusal.index("--set "):].split("\n")[0])[1::2]


class OwnData(unittest.TestCase):
    def common_model(self, c, names):
        """Checks that the models of these processes prepare their input alike. Returns one, and its preprocessing."""
        found = set()
        for name in names:
            description = until(lambda: next((c.folder / name).glob("**/model.onnx.json"), None), f"the model of {name}")
            model = description.with_suffix("")
            scaling = re.search(rb'\{[^{}]*"deviation"[^{}]*\}', until(lambda: model.exists() and model.read_bytes(), model)).group()
            described = json.loads(description.read_text())
            found.add(json.dumps([described["preprocessing"], described["class_names"], scaling.decode()]))
        self.assertEqual(len(found), 1, found)
        return str(model), described["preprocessing"]

    def predictions(self, c, model, path):
        return [row["class"] for row in csv.DictReader(c.call("predict", model, path, "--csv").splitlines())]

    def test_images_get_one_size_and_range_also_on_late_nodes_and_observers(self):
        with Cluster("ABCD", nodes=False) as c:
            write_images(c.folder / "a")
            write_images(c.folder / "b", side=12, glare=1800)
            write_images(c.folder / "c", white=255)
            write_images(c.folder / "d", side=16, glare=9000)
            for name in "ABC":
                c.node(name, f"--data={name.lower()}")
            own = {**SCENARIO, "dataset": {"path": "a"}, "workers": {"count": 4, "step_ms": 10}, "stop": {"seconds": 600}}
            self.assertRegex(c.start(own, options=(), code=2), 'not connected: "D".*--without-absent')
            c.start(own, "nodes.min_peers=3", options=())
            c.node("D", "--data=d")
            c.observe("seen", "--data=d")
            c.records("seen", lambda row: row["workers_alive"] == "4" and float(row["test_accuracy"] or 0) > 0.95, "learning")
            c.finish()
            model, preprocessing = self.common_model(c, ["A", "B", "C", "D", "seen"])
            self.assertEqual((preprocessing["range_16_bit"], preprocessing["height"]), ([900, 1800], 24))
            for site in "ab":
                self.assertEqual(self.predictions(c, model, f"{site}/burnt"), ["burnt"] * 40)

    def test_tables_get_one_encoding_and_their_cells_stay(self):
        with Cluster("AB", nodes=False) as c:
            truth = write_table(c.folder / "a.csv", ["machine", "ohm", "volt", "result"], ["m1", "m2"], lambda r: r.gauss(700, 20))
            write_table(c.folder / "canary.csv", ["result", "volt", "customer", "ohm", "machine"], ["canary-機械"], lambda r: 731.4159, ";", ",", "cp932")
            write_images(c.folder / "beside")  # They must not be mistaken for the data of a.csv.
            c.node("A", "--data=a.csv")
            # The cells must stay even at a site whose policy lets the controller choose the label.
            (c.folder / "node.json").write_text('{"policy": {"label_columns": ["result", "customer"]}}')
            c.node("B", "--data=canary.csv")
            own = {**SCENARIO, "dataset": {"path": "a.csv"}}
            told = [c.start(own, code=2)]
            listed = options_in(told[0])
            self.assertEqual([each.split("=")[0] for each in listed], ["dataset.classes", "dataset.import.categories"])
            told.append(c.start(own, *listed, code=2))
            self.assertIn('At B the column "machine"', told[-1])
            c.says("B", "canary-機械")
            listed += options_in(told[-1])

            only_b = 'nodes.hosts={"B": [0, 1, 2]}', "dataset.path=nowhere"
            features = 'dataset.import.columns=["ohm", "volt"]'
            for words, *attack in (("does not send", "dataset.import.label_column=customer"),
                                   ("does not send", "dataset.import.label_column=customer", features),
                                   ("does not send", listed[0], "dataset.import.header_row=1"),
                                   ("cannot read", "dataset.import.label_column=customer", "dataset.import.good_class=x"),
                                   ("has a class", "dataset.import.label_column=customer", listed[0], features),
                                   ('text in "customer"', listed[0], 'dataset.import.columns=["customer"]'),
                                   ('no column "lot"', listed[0], 'dataset.import.columns=["lot"]'),
                                   ("no class", listed[0], features, 'training.class_weights={"x": 2}')):
                told.append(c.start(own, *only_b, *attack, code=2))
                self.assertIn(words, told[-1])

            told.append(c.start(own, *listed))
            c.observe("seen", "--data=a.csv")
            c.result()
            model, preprocessing = self.common_model(c, ["A", "B", "seen"])
            self.assertEqual([column["name"] for column in preprocessing["columns"]], ["machine", "ohm", "volt"])
            self.assertAlmostEqual(preprocessing["columns"][1]["fill"], 60, delta=2)
            for table in "a.csv", "canary.csv":
                self.assertGreater(sum(map(str.__eq__, self.predictions(c, model, table), truth)), 190)
            told += [c.control("status"), *(path.read_text(errors="replace") for name in ("seen", "A") for path in (c.folder / name).glob("**/*.*"))]
            for text in told:
                self.assertNotRegex(text, r"canary|731[.,]41")

    def test_the_cells_of_an_image_list_stay(self):
        with Cluster("A", nodes=False) as c:
            write_images(c.folder / "a")
            files = sorted((c.folder / "a").glob("*/*.pgm"))
            (c.folder / "a/list.csv").write_text("file,label,customer\n" + "".join(
                f"{file.parent.name}/{file.name},{file.parent.name},canary-{i % 2}\n" for i, file in enumerate(files)))
            c.node("A", "--data=a/list.csv")
            for column in "customer", "file":
                self.assertNotIn("canary", c.start({**SCENARIO, "dataset": {"path": "nowhere"}}, f"dataset.import.label_column={column}", code=2))
            own = {**SCENARIO, "dataset": {"path": "a/list.csv"}}
            c.start(own, *options_in(c.start(own, code=2)))


if __name__ == "__main__":
    lan.main()
