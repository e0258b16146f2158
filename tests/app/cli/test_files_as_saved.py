# SPDX-License-Identifier: GPL-3.0-or-later
"""Gives the program files as people save them, and expects the result of the clean file. Usage: test_files_as_saved.py [Class]"""
import csv
import os
import pathlib
import random
import subprocess
import sys
import unittest
import zipfile

import test_study  # It switches to the Python that has Pillow.
from test_study import CLI, rows_of, run, write_images

HEADER = ["No", "工場", "幅", "圧力", "ワーク Yield", "判定"]


def clean_rows():
    draw, rows = random.Random(4), []
    for number in range(120):
        is_bad = draw.random() < 0.3
        rows.append([number + 1, "大阪" if number < 60 else "名古屋", round(draw.gauss(12.5 + 0.4 * is_bad, 0.2), 2),
                     round(draw.gauss(1100, 150)), round(draw.gauss(554, 30)) / 1000, "NG" if is_bad else "OK"])
    return rows


def as_shown(rows, decimal="."):
    """Writes the numbers as Excel shows them, with one in full width, and a ditto mark for each repeated name."""
    swap = str.maketrans(".,", ",.") if decimal == "," else {}
    shown = [[number, site, *(text.translate(swap) for text in (f"{width:.2f}", f"{load:,}", f"{share:.1%}")), verdict]
             for number, site, width, load, share, verdict in rows]
    shown[7][2] = "".join(chr(ord(each) + 0xFEE0) for each in shown[7][2])
    for row, own, above in zip(shown[1:], rows[1:], rows):
        row[1], row[5] = "同上" if own[1] == above[1] else own[1], "〃" if own[5] == above[5] else own[5]
    return shown


def as_record(rows):
    """Adds a title, notes, a subtotal, the header of a second page, totals and a signature, and leaves column A empty."""
    def line(*cells):
        return ["", *cells, *[""] * (len(HEADER) - len(cells))]

    return [line("検査記録表"), line("品番：", "A-100", "", "検査員：", "山田"), line(), line(*HEADER), *(line(*row) for row in rows[:30]),
            line("", "大阪 小計", 375.1), line(*HEADER), *(line(*row) for row in rows[30:]), line("合　計", "", 1512.3),
            line("平均", "", 12.6), line(), line("承認")]


def save(name, rows, encoding="utf-8", **dialect):
    with open(name, "w", newline="", encoding=encoding) as file:
        csv.writer(file, **dialect).writerows(rows)
    return name


def save_workbook(name, sheets, merged=()):
    """The last sheet has the merged cells."""
    def cell(x, y, value):
        content = f't="inlineStr"><is><t>{value}</t></is>' if isinstance(value, str) else f"><v>{value}</v>"
        return f'<c r="{chr(65 + x)}{y}" {content}</c>' if value != "" else ""

    with zipfile.ZipFile(name, "w") as book:
        book.writestr("xl/workbook.xml", "<workbook>" + "".join(f'<sheet name="{each}" id="{i}"/>' for i, each in enumerate(sheets, 1)) + "</workbook>")
        book.writestr("xl/_rels/workbook.xml.rels", "<all>" + "".join(
            f'<Relationship Id="{i + 1}" Type="/worksheet" Target="worksheets/sheet{i + 1}.xml"/>' for i in range(len(sheets))) + "</all>")
        for i, rows in enumerate(sheets.values(), 1):
            data = "".join(f'<row r="{y}">{"".join(cell(x, y, each) for x, each in enumerate(row))}</row>' for y, row in enumerate(rows, 1))
            merges = "".join(f'<mergeCell ref="{each}"/>' for each in merged if i == len(sheets))
            book.writestr(f"xl/worksheets/sheet{i}.xml", f"<worksheet><sheetData>{data}</sheetData>{merges}</worksheet>")
    return name


def saved_forms():
    rows = clean_rows()
    cover = [["検査成績書"], [], ["品名", "軸"], ["品番", "A-100"], ["期間", "2026年3月"], ["承認", "山田"]]
    two_rows = [["No", "工場", "測定値", "", "", "判定"], ["", "", *HEADER[2:5], ""]]
    merged = [[row[0], row[1] if row[0] in (1, 61) else "", *row[2:]] for row in rows]
    return [save("record.csv", as_record(as_shown(rows)), "cp932"),
            save("unicode.txt", as_record(as_shown(rows)), "utf-16", delimiter="\t"),
            save("german.csv", as_record(as_shown(rows, ",")), "utf-8-sig", delimiter=";"),
            save("two-rows.csv", two_rows + rows),
            save_workbook("record.xlsx", {"表紙": cover, "記録": as_record(as_shown(rows))}),
            save_workbook("merged.xlsx", {"記録": two_rows + merged}, ["A1:A2", "B1:B2", "C1:E1", "F1:F2", "B3:B62", "B63:B122"])]


def study_scores(data):
    run(CLI, "study", data, "-o", data + ".study", "-q", "--set", "stop.steps=120")
    scores = rows_of(pathlib.Path(data + ".study/scores.csv").read_text(encoding="utf-8"))
    return sorted([value for column, value in row.items() if column != "sample"] for row in scores)


class Tables(test_study.InFolder):
    def setUp(self):
        super().setUp()
        save("clean.csv", [HEADER, *clean_rows()])

    def test_a_study_gets_the_clean_files_scores(self):
        expected = study_scores("clean.csv")
        self.assertEqual(len(expected), 120)
        for name in saved_forms():
            with self.subTest(name):
                self.assertEqual(study_scores(name), expected)

    def test_predict_and_the_script_give_the_clean_files_answers(self):
        study_scores("clean.csv")
        run(CLI, "export", "clean.csv.study", "m.onnx", "--site", "大阪")
        expected = rows_of(run(CLI, "predict", "m.onnx", "clean.csv", "--csv"))
        for name in saved_forms():
            commands = [[CLI, "predict", "m.onnx", name, "--csv"]] + [[sys.executable, "m.onnx.py", name]] * (".xlsx" not in name)
            for command in commands:
                with self.subTest(command):
                    answers = rows_of(run(*command))
                    self.assertEqual([row["verdict"] for row in answers], [row["verdict"] for row in expected])
                    self.assertLess(max(abs(float(a["score"]) - float(b["score"])) for a, b in zip(answers, expected)), 1e-3)
        half = save("half.csv", [[*HEADER[:4], "ﾜｰｸ ｙｉｅｌｄ", "判定"], ["", "", "-", "－", "", ""], *clean_rows()])
        self.assertEqual(len(rows_of(run(CLI, "predict", "m.onnx", half, "--csv"))), 120)
        self.assertEqual(len(rows_of(run(sys.executable, "m.onnx.py", half))), 120)
        passed_over = subprocess.run([CLI, "predict", "m.onnx", "record.csv", "-q", "-o", "answers.csv"], capture_output=True, text=True)
        self.assertEqual((passed_over.returncode, passed_over.stdout, passed_over.stderr), (0, "", (
            "gossiplab-cli: record.csv: These rows get no verdict, because they are totals or headings, or have none of the "
            "model's inputs: 35, 36, 127, 128, 130\n")))
        self.assertEqual(pathlib.Path("answers.csv").read_text(encoding="utf-8"), run(CLI, "predict", "m.onnx", "record.csv", "--csv"))
        before = pathlib.Path("record.csv").read_bytes()
        run(CLI, "predict", "m.onnx", "record.csv", "-o", "record.csv", code=2)
        self.assertEqual(pathlib.Path("record.csv").read_bytes(), before)

    def test_an_ambiguous_number_is_named(self):
        study_scores("clean.csv")
        run(CLI, "export", "clean.csv.study", "m.onnx", "--site", "大阪")
        rows = as_shown(clean_rows(), ",")
        rows[2][3] = "1,488"
        save("doubt.csv", [HEADER, *rows], delimiter=";")
        self.assertEqual(run(CLI, "data", "doubt.csv", "-q", code=2), (
            'gossiplab-cli: doubt.csv, row 4: "1,488" in the column "圧力" can have a decimal separator or a thousands separator. '
            "Write it like the other numbers, or choose the decimal separator (dataset.import.decimal)\n"))
        for command in [CLI, "predict", "m.onnx", "doubt.csv", "--csv"], [sys.executable, "m.onnx.py", "doubt.csv"]:
            errors = {row["row"]: row["error"] for row in rows_of(run(*command, code=1)) if row["error"]}
            self.assertEqual(errors, {"4": '"圧力" is "1,488", which can have a decimal separator or a thousands separator'})


class Lists(test_study.InFolder):
    def test_a_list_may_lie_anywhere(self):
        write_images("line/photos/a", 12)
        write_images("line/photos/b", 12, spotted=True)
        os.makedirs("line/labels")
        os.makedirs("far/away")

        def rows(start):
            return [["検査記録", ""], [], ["file", "label"],
                    *([f"{start}{folder}/{i:03}.png", "〃" if i else label] for folder, label in (("a", "OK"), ("b", "NG")) for i in range(12))]

        absolute = os.path.abspath("line/photos") + "/"
        for arguments in ([save("line/labels/up.csv", rows("../photos/"))],
                          [save("line/labels/from-above.csv", rows("photos\\"), "cp932")],
                          [save("far/away/absolute.csv", rows(absolute), "utf-16")],
                          [save_workbook("far/away/list.xlsx", {"表紙": [["記録"]], "画像": rows(absolute)})],
                          ["line/photos", "--set", "dataset.import.list=" + os.path.abspath(save("far/names.csv", rows("")))]):
            with self.subTest(arguments):
                run(CLI, "data", *arguments, "-q", "--csv", "samples.csv")
                samples = rows_of(pathlib.Path("samples.csv").read_text(encoding="utf-8"))
                self.assertEqual([(row["name"], row["class"]) for row in samples],
                                 [(f"{folder}/{i:03}.png", label) for folder, label in (("a", "OK"), ("b", "NG")) for i in range(12)])

    def test_a_record_that_names_photos_stays_a_table(self):
        write_images("photos", 120)
        os.makedirs("records")
        rows = [[*HEADER, "写真"], *([*row, f"../photos/{i:03}.png"] for i, row in enumerate(clean_rows()))]
        for name in save("records/a.csv", rows), save_workbook("a.xlsx", {"記録": rows}):
            self.assertTrue(run(CLI, "data", name, "-q").startswith("a: 120 rows in 2 classes"), name)


class OwnFiles(test_study.InFolder):
    def test_a_scenario_is_read_as_windows_saves_it(self):
        written = run(CLI, "run", "averaging", "--dry-run", "--set", "name=工場の試験")
        for encoding in "utf-16", "utf-16-be", "utf-8-sig", "cp932":
            with self.subTest(encoding):
                mark = "\ufeff" * (encoding == "utf-16-be")
                pathlib.Path("mine.json").write_text(mark + written, encoding=encoding, newline="\r\n")
                self.assertEqual(run(CLI, "run", "mine.json", "--dry-run"), written)


if __name__ == "__main__":
    unittest.main()
