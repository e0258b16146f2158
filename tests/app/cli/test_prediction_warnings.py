# SPDX-License-Identifier: GPL-3.0-or-later
"""Provokes every warning that `predict` or the exported script can give, and requires the same answers from both.

The warnings are collected from the sources of both programs, so a new one fails this test until a file provokes it in both.
"""
import ast
import pathlib
import re
import subprocess
import sys
import unittest

import test_study  # It switches to the Python that has onnxruntime.
from test_study import CLI, ROOT, parts, rows_of, run, study, write_csv

import numpy as np
from PIL import Image

# These refuse a file or a row, or name a part of another text. The script reads no workbooks.
NO_WARNINGS = ("bits", "floating-point numbers", "not a number", "overload", "thousands separator", "get no verdict", "Only the sheet")


def warnings_of_predict():
    """Returns the constant pieces of each text that the sources of prediction do not return as an error."""
    for source in "inference/predictor.cpp", "images/preprocessing.cpp", "tables/table_values.cpp":
        code = (ROOT / "datasets" / source).read_text(encoding="utf-8")
        for is_error, literals in re.findall(r'(error\(\s*)?GOSSIP_TEXT\(((?:\s*"(?:[^"\\]|\\.)*")+)\)', code):
            if not is_error:
                yield re.split(r"%\d", ast.literal_eval(f"({literals})"))


def warnings_of_script():
    """Returns the constant pieces of each sentence that is no docstring, exception, usage text or refusal of a row."""
    def visit(node):
        is_refusal = isinstance(node, ast.Return) and ast.unparse(node).startswith("return (None,")
        if isinstance(node, ast.Raise) or is_refusal or (isinstance(node, ast.Expr) and (
                isinstance(node.value, ast.Constant) or ast.unparse(node).startswith(("parser.", "sys.exit", "print(")))):
            return
        if isinstance(node, ast.JoinedStr):
            yield [each.value for each in node.values if isinstance(each, ast.Constant)]
        elif isinstance(node, ast.Constant) and isinstance(node.value, str):
            yield node.value.split("{}")
        else:
            for child in ast.iter_child_nodes(node):
                yield from visit(child)

    tree = ast.parse((ROOT / "engine/learning/model_files/predict.py").read_text(encoding="utf-8"))
    return [pieces for pieces in visit(tree) if re.search("[a-z]+ [a-z]+ [a-z]+ ", "".join(pieces))]


DRAW = np.random.default_rng(1)


def surface(kind=np.uint8, side=40):
    return DRAW.normal(120, 12, (side, side)).astype(kind)


def save(path, pixels, pages=0):
    pathlib.Path(path).parent.mkdir(parents=True, exist_ok=True)
    Image.fromarray(pixels).save(path, **({"save_all": True, "append_images": [Image.fromarray(pixels[::-1])] * pages} if pages else {}))


class Warnings(test_study.InFolder):
    def export(self, data, *settings):
        study(data, f"{data}.study", "--set=model.id=softmax", "--set=stop.steps=30", *(f"--set={each}" for each in settings))
        run(CLI, "export", f"{data}.study", f"{data}.onnx", *(["--model=together", "--site=A"] if data.endswith("csv") else ["--fixed-size"]))
        return f"{data}.onnx"

    def export_for_images(self, folder, kind, names):
        for number in range(24):
            for name in names:
                save(f"{folder}/{'NG' if number < 8 else 'OK'}/{name.format(number)}", surface(kind))
        return self.export(folder, "dataset.import.size=[40,40]")

    def compare(self, model, files):
        """Returns the warnings on which both programs agree."""
        answers = []
        for command in (CLI, "predict", model, "--csv", "-q"), (sys.executable, f"{model}.py"):
            rows = rows_of(subprocess.run([*command, files], capture_output=True, text=True).stdout)
            answers.append(sorted(rows, key=lambda row: (row["file"], row["row"])))
        ours, script = ([(row["file"], row["row"], row["verdict"], row["warning"], bool(row["error"])) for row in rows] for rows in answers)
        self.assertEqual(ours, script)
        for column in "score", "threshold":
            np.testing.assert_allclose(*([float(row[column] or 0) for row in rows] for rows in answers), atol=0.01)
        self.assertIn("", [row["warning"] for row in answers[0] if row["verdict"]])
        return [row["warning"] for row in answers[0]]

    def warnings_about_plain_images(self):
        half = surface()
        half[25:] = 0
        for name, pixels in {"usual.png": surface(), "deep.png": surface(np.uint16), "float.tif": surface(np.float32),
                             "signed.tif": surface(np.int32), "thumbnail.png": surface(side=9), "small.png": surface(side=10),
                             "rows.png": half, "columns.png": half.T.copy(), "dark.png": surface() // 12,
                             "blank.png": np.full((40, 40), 120, np.uint8)}.items():
            save(f"new-plain/{name}", pixels)
        for name in "pages.tif", "frames.png":
            save(f"new-plain/{name}", surface(), pages=1)
        return self.compare(self.export_for_images("plain", np.uint8, ["{}.png"]), "new-plain")

    def warnings_about_measured_images(self):
        gaps, hot, saturated = (surface(np.float32) for _ in range(3))
        gaps[3, 3], hot[3, 3], saturated[:3, :3] = np.nan, 9000, 65535
        for name, pixels in {"usual": surface(np.float32), "gaps": gaps, "hot": hot, "saturated": saturated,
                             "high": surface(np.float32) * 2.5, "low": surface(np.float32) - 150, "bytes": surface()}.items():
            save(f"new-measured/{name}.tif", pixels)
        return self.compare(self.export_for_images("measured", np.float32, ["{}.tif"]), "new-measured")

    def warnings_about_views(self):
        for name in "1_cam1", "1_cam2", "2_cam1", "3_cam1", "4_CAM1", "4_CAM2", "unnamed", "OK/5_cam1", "NG/5_cam2":
            save(f"new-views/{name}.png", surface())
        pathlib.Path("new-views/3_cam2.png").write_text("damaged")
        for camera in 1, 2:  # The view with the warning is the worst in only one of these parts.
            for number, level in (6, 100), (7, 140):
                save(f"new-views/{number}_cam{camera}.png", surface() if camera == 1 else np.full((40, 40), level, np.uint8))
        return self.compare(self.export_for_images("views", np.uint8, ["{}_cam1.png", "{}_cam2.png"]), "new-views")

    def warnings_about_rows(self):
        header = ["site", "product", "tool", "w", "h", "d", "result"]
        write_csv("t.csv", [[site, f"P{size}", "xy"[number % 2], *row[1:]] for site in "AB" for size in (20, 35)
                            for number, row in enumerate(parts(site, 100, size))], header)
        usual = ["A", "P20", "x", 20, 20, 20]
        write_csv("new.csv", [usual[:column] + [cell] + usual[column + 1:] for column, cells in enumerate(
            (["B", "D", ""], ["P7", ""], ["z", ""], ["", "n/a", 21, -9999, "OVER"])) for cell in cells], header[:-1])
        return self.compare(self.export("t.csv"), "new.csv")

    def test_both_programs_give_every_warning_alike(self):
        self.maxDiff = None
        given = (self.warnings_about_plain_images() + self.warnings_about_measured_images() + self.warnings_about_views()
                 + self.warnings_about_rows())
        for known in list(warnings_of_predict()), warnings_of_script():
            known = [pieces for pieces in known if not any(words in "".join(pieces) for words in NO_WARNINGS)]
            self.assertGreater(len(known), 10)
            unprovoked = [pieces for pieces in known if not any(all(piece in warning for piece in pieces) for warning in given)]
            self.assertEqual(unprovoked, [])


if __name__ == "__main__":
    unittest.main()
