# SPDX-License-Identifier: GPL-3.0-or-later
"""Reads every --json and every CSV file with Python's own parsers, and compares them with the printed result.

Usage: test_outputs.py [Outputs.test]

A command that gains --json or --csv needs a test here that is named after it. sites.csv and ledger.csv need several PCs,
and are read in test_joining.py. The tests of the window read its files with readCsvWithPython().
"""
import codecs
import collections
import csv
import io
import json
import os
import pathlib
import random
import re
import statistics
import subprocess
import tempfile
import unittest

CLI = os.environ["GOSSIP_CLI"]
GOOD, DEFECT = "良品", "傷"
SITES = "大阪", "名古屋,第2"
SHORT = "--set=clock=simulated", "--set=stop.steps=200", "--quiet"
RULE = "function after_step() send(random_neighbor(), x) end\nfunction on_receive(j, x_j) x = (x + x_j) / 2 end\n"
UNITS = {"%": 0.01, "B": 1, "kB": 1e3, "MB": 1e6, "GB": 1e9, "ms": 1e-3, "s": 1, "": 1}
NUMBER = re.compile(r"([-−]?\d[\d,]*(?:\.(\d+))?) ?(%|[kMG]?B\b|m?s\b|)")


def cli(*arguments, code=0):
    ended = subprocess.run([CLI, *arguments], stdin=subprocess.DEVNULL, capture_output=True)
    assert ended.returncode == code, (arguments, ended.returncode, ended.stderr.decode())
    return ended.stdout.decode()


def parse_json(text):
    """Refuses what Python would accept but other readers do not: NaN, infinity and repeated keys."""
    def refuse(word):
        raise ValueError(f"{word} is not JSON")

    def unique(pairs):
        assert len(dict(pairs)) == len(pairs), pairs
        return dict(pairs)

    return json.loads(text, parse_constant=refuse, object_pairs_hook=unique)


def cli_json(*arguments, code=0):
    return parse_json(cli(*arguments, "--json", code=code))


def parse_csv(data, name):
    """Returns the rows of a table that begins with one byte order mark, and has a cell for every column in every row."""
    assert data.startswith(codecs.BOM_UTF8) and data.count(codecs.BOM_UTF8) == 1, f"{name} needs one byte order mark"
    header, *rows = csv.reader(io.StringIO(data.decode("utf-8-sig"), newline=""), strict=True)
    assert len(set(header)) == len(header) and all(len(row) == len(header) for row in rows), f"{name} is ragged"
    return [dict(zip(header, row)) for row in rows]


def read_csv(path):
    return parse_csv(pathlib.Path(path).read_bytes(), path)


def table_with(text, column):
    """Returns the rows of the printed table whose header has the cell `column`, by their first cell."""
    lines = [re.split(r" {2,}", line) for line in text.splitlines()]
    start = next(number for number, cells in enumerate(lines) if column in cells)
    rows = {}
    for cells in lines[start + 1:]:
        if len(cells) != len(lines[start]):
            break
        rows[cells[0]] = dict(zip(lines[start], cells))
    assert rows, text
    return rows


def value_of(text, label):
    """Returns what is printed beside a label."""
    return re.search(rf"^{re.escape(label)} {{2,}}(.*)", text, re.MULTILINE)[1]


def one_line(text):
    return " ".join(text.split())


def total(rows, column):
    return sum(float(row[column]) for row in rows)


def write_input(path, rows):
    with open(path, "w", newline="", encoding="utf-8") as file:
        csv.writer(file).writerows([["工場", "serial", "lot", "product", "shift", "width", "height", "result"], *rows])


def measured_parts(count):
    draw = random.Random(1)
    for number in range(count):
        is_defect = draw.random() < 0.3
        yield [SITES[number % 2], f"SN{number}", f"L{number // 4}", draw.choice("PQ"), draw.choice("xy"),
               f"{draw.gauss(20 + 2 * is_defect, 1):.3f}", f"{draw.gauss(0, 1):.3f}", DEFECT if is_defect else GOOD]


class Outputs(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.addCleanup(os.chdir, os.getcwd())
        os.chdir(folder.name)
        os.environ.update(XDG_CACHE_HOME=f"{folder.name}/cache", XDG_DATA_HOME=f"{folder.name}/share")
        os.mkdir("in")
        write_input("in/parts.csv", measured_parts(240))
        cli("data", "in/parts.csv", "--set=evaluation.metric=accuracy", "--scenario", "parts.json")

    def tearDown(self):
        """Whatever a test has made the program write must be readable, also if the test does not know of it."""
        for path in pathlib.Path().rglob("*.csv"):
            if path.parts[0] != "in":
                read_csv(path)
        for path in pathlib.Path().rglob("*.json"):
            parse_json(path.read_text(encoding="utf-8"))

    def assert_shows(self, printed, *values, unit=""):
        """The first numbers in `printed` are the values, rounded to the digits shown. `unit` is that of bare numbers."""
        numbers = NUMBER.findall(printed)
        self.assertGreaterEqual(len(numbers), len(values), printed)
        for (digits, decimals, own_unit), value in zip(numbers, values):
            scale = UNITS[own_unit or unit]
            shown = float(digits.replace(",", "").replace("−", "-"))
            self.assertAlmostEqual(shown, float(value) / scale, delta=0.5001 * 10 ** -len(decimals), msg=printed)

    def assert_holds(self, row, values):
        """Each cell of a row of a CSV file equals the JSON value of the same name."""
        for column, cell in row.items():
            # A summary leaves out the detection rates unless they were measured.
            value = values.get(column) if "detection_rate" in column else values[column]
            if value is None or isinstance(value, str):
                self.assertEqual(cell, value or "", column)
            else:
                self.assertEqual(float(cell), value, column)

    def test_every_command_with_such_output_has_a_test(self):
        commands = re.findall(r"^  ([a-z]+) {2,}", cli("help"), re.MULTILINE)
        self.assertIn("export", commands)
        for command in commands:
            if re.search(r"^ +(-\w, )?--(json|csv)\b", cli("help", command), re.MULTILINE):
                self.assertTrue(hasattr(self, f"test_{command}"), f"The output of {command} is not read here.")

    def check_data(self, path):
        text = cli("data", path, "--csv", "samples.csv")
        report = cli_json("data", path)
        samples = read_csv("samples.csv")
        self.assertEqual(len(samples), len(report["samples"]))
        for row, sample in zip(samples, report["samples"]):
            self.assert_holds(row, {"reason": "", **sample})
        counts = collections.Counter((row["class"], row["split"]) for row in samples)
        printed = table_with(text, "validation")
        for each in report["classes"]:
            row = printed[each["name"] + (" (good)" if each["name"] == report["good_class"] else "")]
            for split in "training", "validation", "test":
                self.assert_shows(row[split], each[split])
                self.assertEqual(each[split], counts[each["name"], split])
        used = collections.Counter(row["site"] for row in samples if row["split"] != "left out")
        self.assertEqual(value_of(text, "Sites"), ", ".join(f"{site} {used[site]}" for site in report["sites"]))
        for note in report["questions"] + report["warnings"]:
            self.assertIn(one_line(note["text"]), one_line(text))
        return text, report

    def test_data(self):
        text, report = self.check_data("in/parts.csv")
        roles = {column["name"]: column["role"] for column in report["columns"]}
        self.assertEqual(roles, {"工場": "site", "serial": "unused", "lot": "part", "product": "product",
                                 "shift": "category", "width": "number", "height": "number", "result": "class"})
        for name, role in roles.items():
            self.assertRegex(text, rf"(?m)^(Columns)? +{role} +(\w+, )*{name}\b")

    def test_data_of_images(self):
        draw = random.Random(2)
        for site in "A", "B":
            for label, darkest in (GOOD, 100), (DEFECT, 0):
                folder = pathlib.Path("in/images", site, label)
                folder.mkdir(parents=True)
                for number in range(12):
                    pixels = bytes(darkest + draw.randrange(100) for _ in range(256))
                    (folder / f"{number}.pgm").write_bytes(b"P5 16 16 255\n" + pixels)
        (folder / "broken.pgm").write_bytes(b"P5")
        text, report = self.check_data("in/images")
        self.assertEqual([level["role"] for level in report["levels"]], ["site", "class"])
        for number, level in enumerate(report["levels"], 1):
            self.assertEqual(one_line(value_of(text, f"Level {number}")), f"{level['role']} {', '.join(level['examples'])}")
        self.assertEqual([question["kind"] for question in report["questions"]], ["sites"])
        self.assertEqual([warning["kind"] for warning in report["warnings"]], ["shortcut", "unused_samples"])

        # Among the user's files, only an earlier scenario may be replaced.
        annotations = pathlib.Path("in/images/annotations.json")
        annotations.write_text('{"boxes": []}')
        cli("data", "in/images", "--scenario", str(annotations), code=2)
        self.assertEqual(annotations.read_text(), '{"boxes": []}')
        for _ in range(2):
            cli("data", "in/images", "--scenario", "in/images/scenario.json")

    def test_run(self):
        run = "run", "parts.json", *SHORT, "--set=network.loss=0.2"
        text = cli(*run, "-o", "r")
        summary = cli_json(*run, "-o", "again")
        self.assertEqual(summary, parse_json(pathlib.Path("again/summary.json").read_text(encoding="utf-8")))
        final, errors = summary["final"], summary["inspection"]
        self.assert_shows(value_of(text, "Accuracy"), summary["score"])
        self.assert_shows(value_of(text, "Averaged model"), summary["evaluation"]["test_accuracy"])
        self.assert_shows(value_of(text, "Data sent"), final["bytes_sent"])
        self.assert_shows(value_of(text, "Time"), final["time_s"])
        self.assert_shows(value_of(text, "Messages delivered"), final["messages_delivered"], final["messages_sent"])
        for label, counts in ("Missed defects", errors["misses"]), ("False alarms", errors["false_alarms"]):
            self.assert_shows(value_of(text, label), counts["count"], counts["of"], counts["rate"])
        for each in summary["classes"]:
            row = table_with(text, "Recall")[each["name"]]
            for column, key in ("Test samples", "samples"), ("Recall", "recall"), ("Precision", "precision"):
                self.assert_shows(row[column], each[key])

        self.assert_holds(read_csv("r/metrics.csv")[-1], final)
        workers = read_csv("r/workers.csv")[-summary["workers"]:]
        self.assertEqual(total(workers, "steps"), final["steps"])
        self.assertAlmostEqual(total(workers, "test_accuracy") / len(workers), summary["score"])
        for column in "sent", "delivered", "lost", "bytes":
            self.assertEqual(total(read_csv("r/exchanges.csv"), column), summary["exchanges"][column])
        last_event = read_csv("r/events.csv")[-1]
        self.assertEqual((last_event["kind"], parse_json(last_event["detail"])["by"]), (summary["outcome"], summary["stopped_by"]))
        self.assertEqual(cli_json(*run, "--dry-run")["network"]["loss"], 0.2)

        cli("export", "r", "out.csv")
        self.assertEqual(read_csv("out.csv"), read_csv("r/metrics.csv"))
        self.assertEqual(read_csv("out.events.csv"), read_csv("r/events.csv"))

    def test_a_folder_without_byte_order_marks_is_exported_with_them(self):
        """Version 3.0 wrote such folders."""
        cli("run", "parts.json", *SHORT, "-o", "in/old")
        metrics = read_csv("in/old/metrics.csv")
        for path in pathlib.Path("in/old").glob("*.csv"):
            path.write_bytes(path.read_bytes()[len(codecs.BOM_UTF8):])
        cli("export", "in/old", "out.csv")
        cli("export", "in/old", "out.xlsx")
        self.assertEqual(read_csv("out.csv"), metrics)

    def check_comparison(self, folder, *options, first_column="Variant", scenario=("parts.json", *SHORT)):
        text = cli("compare", *scenario, "-o", folder, *options)
        result = cli_json("compare", folder)
        self.assertIn(one_line(result["verdict"]), one_line(text))
        rows, runs, curves = (read_csv(f"{folder}/{name}.csv") for name in ("comparison", "runs", "curves"))
        rows = [row for row in rows if row.get("recommended") != "0"]
        self.assertEqual(len(rows), len(result["variants"]))
        for row, variant in zip(rows, result["variants"]):
            self.assert_holds(row, variant)
            own = [run for run in runs if run["variant"] == variant["variant"] and run.get("chosen") != "0"]
            self.assertEqual(len(own), variant["runs"])
            for mean, column in ("score", "accuracy"), ("bytes_sent", "bytes_sent"), ("time_s", "time_s"):
                self.assertAlmostEqual(variant[mean], total(own, column) / len(own), msg=mean)
        for run in runs:
            metrics = read_csv(f"{folder}/runs/{run['run']}/metrics.csv")
            curve = [row for row in curves if row["run"] == run["run"]]
            self.assertEqual([{column: row[column] for column in metrics[0]} for row in curve], metrics)
            self.assertEqual({row["variant"] for row in curve}, {run["variant"]})
        return table_with(text, first_column), result["variants"], runs

    def test_compare(self):
        pathlib.Path("課題.lua").write_text(RULE)
        options = "--protocols=gosgd,allreduce", "--rule", "課題.lua", "--seeds=1,2,3"
        printed, variants, runs = self.check_comparison("c", *options)
        self.assertIn("課題", printed)
        for variant in variants:
            row = printed[variant["variant"]]
            self.assert_shows(row["Accuracy [%]"], variant["score"], variant["score_low"], variant["score_high"], unit="%")
            self.assert_shows(row["Averaged model"], variant["averaged_score"], unit="%")
            self.assert_shows(row["Data sent"], variant["bytes_sent"])
        for run in runs:
            answers = [row for row in read_csv(f"c/runs/{run['run']}/predictions.csv") if row["worker"] == "-1"]
            accuracy = statistics.mean(row["label"] == row["predicted"] for row in answers if row["split"] == "test")
            self.assertAlmostEqual(accuracy, float(run["averaged_score"]))
        cli("export", "c", "out.csv")
        self.assertEqual((read_csv("out.csv"), read_csv("out.curves.csv")), (runs, read_csv("c/curves.csv")))

        planned = [run["run"] for run in cli_json("compare", "parts.json", *options, "--dry-run")["runs"]]
        self.assertCountEqual(planned, [run["run"] for run in runs])
        self.assertEqual(planned, [line.split()[0] for line in cli("compare", "parts.json", *options, "--dry-run").splitlines()[:-1]])

    def test_compare_with_a_target_and_a_varied_key(self):
        printed, variants, _ = self.check_comparison("c", "--vary=network.loss=0,0.3", "--seeds=1,2", "--set=stop.target_accuracy=0.75")
        for variant in variants:
            row = printed[variant["variant"]]
            self.assert_shows(row["Time to 75 % [s]"], variant["time_to_target_s"])
            self.assert_shows(row["Traffic to target"], variant["bytes_to_target"])

    def test_compare_with_tuning(self):
        options = "--protocols=gosgd,allreduce", "--seeds=1", "--tune"
        self.assertIn("too few defects to choose", cli("compare", "parts.json", *options, "-o", "few"))
        points = "playground", "--set=dataset.points.shape=clusters", "--set=evaluation.goal=0.8"
        printed, variants, _ = self.check_comparison("c", *options, first_column="Protocol", scenario=points)
        for variant in variants:
            row = printed.get(variant["variant"]) or printed[variant["variant"] + " as it is"]
            self.assertIn(f"learning rate {variant['training.learning_rate']:.4g}", row["Setting"])
            self.assert_shows(row["Traffic"], variant["bytes_to_target"])
        result = cli_json("compare", "c")
        self.assertEqual(len(result["points"]), len(read_csv("c/comparison.csv")))
        self.assertTrue(result["verdict"].startswith(f"Use {result['recommended']}"))
        command = cli("compare", "c").split("To use it: gossiplab-cli ")[1].splitlines()[0]
        self.assertIsNotNone(cli_json(*command.split(), "-o", "advised")["time_to_target_s"])

    def test_study(self):
        text = cli("study", "in/parts.csv", "--set=stop.steps=100", "-o", "s")
        study = cli_json("study", "s")
        self.assertIn(study["headline"], one_line(text))
        scores = read_csv("s/scores.csv")
        arms = {"local": "Alone", "gossip": "Together", "centralized": "Centralized"}
        chart = next(iter(table_with(text, "Centralized").values()))
        for arm, column in arms.items():
            misses = sum(site["mistakes"][0] for site in study["arms"][arm]["by_site"])
            counted = misses / sum(each["class"] == DEFECT for each in scores)
            missed = study["arms"][arm]["own"]["missed"]
            self.assertAlmostEqual(missed["mean"], counted)
            self.assert_shows(chart[column], counted, missed["low"], missed["high"], unit="%")
        for number, site in enumerate(study["data"]["sites"]):
            row = table_with(text, "Defects")[site["name"]]
            own = [each for each in scores if each["site"] == site["name"]]
            counts = collections.Counter(each["class"] for each in own)
            self.assertEqual(dict(zip(study["data"]["classes"], site["test_samples"])), counts)
            self.assert_shows(row["Good samples"], counts[GOOD])
            self.assert_shows(row["Defects"], counts[DEFECT])
            for arm, column in arms.items():
                misses, false_alarms = study["arms"][arm]["by_site"][number]["mistakes"]
                self.assert_shows(row[column], misses / counts[DEFECT])
                score_column = f"local:{site['name']}" if arm == "local" else arm
                ranked = sorted(own, key=lambda each: -float(each[score_column]))
                rejected = ranked[:counts[DEFECT] - misses + false_alarms]
                self.assertEqual(sum(each["class"] == GOOD for each in rejected), false_alarms)
        cli("export", "s", "out.csv")
        self.assertEqual(read_csv("out.csv"), scores)

    def test_predict(self):
        cli("study", "in/parts.csv", "--set=stop.steps=100", "-o", "s")
        cli("export", "s", "m.onnx", "--site", SITES[0])
        write_input("in/new.csv", [*measured_parts(20), [SITES[0], "SN", "L", "P", "x", "no number", 0, ""]])
        predict = "predict", "m.onnx", "in/new.csv"
        lines = cli(*predict, code=1).splitlines()
        result = cli_json(*predict, code=1)
        *rows, unreadable = parse_csv(cli(*predict, "--csv", code=1).encode(), "predict --csv")
        self.assertEqual((len(lines), len(rows), unreadable["error"]), (20, 20, result["answers"][-1]["error"]))
        for line, row, answer in zip(lines, rows, result["answers"]):
            self.assertEqual(line.split()[:2], [answer["verdict"], answer["class"]])
            self.assert_shows(line, answer["defect_score"], answer["threshold"], answer["row"])
            probabilities = {f"p({name})": value for name, value in zip(result["class_names"], answer["probabilities"])}
            for column, value in {"probability": answer["probability"], **probabilities}.items():
                self.assertAlmostEqual(float(row.pop(column)), value, 6)
            self.assert_holds(row, {"error": "", "warning": "", "score": answer["defect_score"], **answer})

    def test_list(self):
        kinds = re.search(r"\bKIND (.*?) ID ", one_line(cli("help", "list").split("\n\n", 2)[2]))[1]
        for kind in re.split(r", | or ", kinds):
            text, entries = cli("list", kind), cli_json("list", kind)
            self.assertTrue(entries, kind)
            self.assertEqual(re.findall(r"^\S+", text, re.MULTILINE), [entry["id"] for entry in entries])
            for entry in entries:
                self.assertIn(one_line(entry["label" if kind == "protocols" else "help"]), one_line(text))
        ring = "list", "topologies", "ring", "--workers=8"
        [entry] = cli_json(*ring)
        self.assert_shows(cli(*ring).split("Spectral gap")[1], *(entry[key] for key in ("workers", "links", "spectral_gap", "push_spectral_gap")))

    def test_models(self):
        [backbone] = cli_json("models")
        text = re.sub(r"(?m)^ +", "", cli("models"))
        self.assertTrue(text.startswith(backbone["id"]))
        self.assert_shows(value_of(text, "Size"), backbone["bytes"])
        self.assertEqual(value_of(text, "Source"), backbone["source"])
        self.assertTrue(value_of(text, "Status").startswith(backbone["status"]))


if __name__ == "__main__":
    unittest.main()
