# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs exported models that take an image of any size, and their examples, in ONNX Runtime, and compares them with `predict`.

Usage: test_exported_graph.py [Class[.test]]
"""
import csv
import itertools
import json
import os
import pathlib
import re
import runpy
import subprocess
import sys
import unittest
import unittest.mock

import test_study  # It switches to the Python that has onnxruntime.
from test_study import CLI, ROOT, WEIGHTS, rows_of, run, study, write_images

import numpy as np
import onnx
import onnxruntime
from PIL import Image

CPP_RUNTIME = ROOT / "build/onnxruntime"
SCRIPT = runpy.run_path(str(ROOT / "engine/learning/model_files/predict.py"))
EXAMPLE_FILES = ["m.onnx", "m.onnx.example.cpp", "m.onnx.example.ppm", "m.onnx.example.py", "m.onnx.json"]
SCRIPT_FILES = ["m.onnx", "m.onnx.json", "m.onnx.py"]
# Protobuf merges messages, so these bytes, graph { output { name: "images" } }, make the sample an output.
SAMPLE_OUTPUT = b"\x3a\x0a\x62\x08\x0a\x06images"
DRAW = np.random.default_rng(1)


def noise(height, width):
    """Unlike a smooth image, noise shows a shift by a fraction of a pixel. The tint shows exchanged colors."""
    return DRAW.integers([90, 40, 0], [256, 200, 150], (height, width, 3), np.uint8)


def save(path, pixels):
    pathlib.Path(path).parent.mkdir(parents=True, exist_ok=True)
    Image.fromarray(pixels).save(path)


def train(classes, *settings):
    """Exports a linear model, whose random weights make each pixel count."""
    folder = "-".join(classes)
    if not os.path.exists(folder):
        for name, number in itertools.product(classes, range(20)):
            save(f"{folder}/{name}/{number}.png", noise(200, 200) // 2 + np.uint8(DRAW.integers(0, 120)))
    pathlib.Path("s.json").write_text(json.dumps({
        "clock": "simulated", "dataset": {"path": folder}, "model": {"id": "softmax"}, "stop": {"steps": 2},
        "workers": {"count": 2, "step_ms": 1}, "training": {"batch": 4, "learning_rate": 0.001}}))
    out = f"run{len(os.listdir())}"
    run(CLI, "run", "s.json", "-q", "--threads=1", "-o", out, *(f"--set=dataset.import.{each}" for each in settings))
    run(CLI, "export", out, "m.onnx")
    return out


def study_of_spots(*settings):
    write_images("data/OK", 40)
    write_images("data/NG", 30, True)
    study("data", "r", "--set=stop.steps=90", "--set=dataset.import.size=[24,28]", *(f"--set={each}" for each in settings))


def exported_files():
    return sorted(str(path) for path in pathlib.Path().glob("m.onnx*"))


def remove_export():
    for file in exported_files():
        os.remove(file)


def description():
    return json.loads(pathlib.Path("m.onnx.json").read_text(encoding="utf-8"))


def load(appended=b""):
    options = onnxruntime.SessionOptions()
    options.intra_op_num_threads, options.log_severity_level = 1, 4
    return onnxruntime.InferenceSession(pathlib.Path("m.onnx").read_bytes() + appended, options, providers=["CPUExecutionProvider"])


def outputs_of(session, file):
    values = session.run(None, {"image": np.asarray(Image.open(file).convert("RGB"))})
    return {output.name: value[0] for output, value in zip(session.get_outputs(), values)}


def exact_sample(file, settings):
    """Returns the script's sample with all exact halves rounded up, which its floating-point sums leave to chance."""
    with unittest.mock.patch.dict(SCRIPT["image_samples"].__globals__, resampling=lambda *axis: SCRIPT["resampling"](*axis) * (1 + 1e-12)):
        return next(SCRIPT["image_samples"](file, settings))[1]


def predicted(files):
    return rows_of(run(CLI, "predict", "m.onnx", files, "--csv", "-q"))


class Graph(test_study.InFolder):
    def check_against_predict(self, files, tolerance=0.01):
        """Returns the rows of `predict`."""
        onnx.checker.check_model("m.onnx", full_check=True)
        session, rows, classes, differences = load(), predicted(files), description()["class_names"], []
        self.assertEqual([output.name for output in session.get_outputs()], description()["outputs"])
        for row in rows:
            found = outputs_of(session, row["file"])
            probabilities = [float(row[f"p({name})"]) for name in classes]
            np.testing.assert_allclose(found["probabilities"], probabilities, atol=tolerance, err_msg=row["file"])
            differences.append(abs(found["probabilities"] - probabilities).max())
            margins = [np.diff(np.sort(probabilities)).min()]
            if row["verdict"]:
                self.assertAlmostEqual(found["score"], float(row["score"]), delta=tolerance, msg=row["file"])
                margins.append(abs(float(row["score"]) - float(row["threshold"] or "inf")))
            if min(margins) > tolerance:  # Rounding may decide a tie either way.
                if row["verdict"] != "OK?":
                    self.assertEqual(classes[found["class"]], row["class"], row["file"])
                self.assertEqual(found.get("verdict"), {"OK": 0, "": None}.get(row["verdict"], 1), row["file"])
            self.assertEqual(found["doubtful"], bool(row["warning"]), row)
        self.assertLess(np.median(differences), tolerance / 10)
        return rows

    def test_every_size_crop_and_fit(self):
        sizes = [(1, 1), (1, 2), (2, 1), (1, 300), (300, 1), (2, 2), (18, 24), (17, 23), (19, 25), (36, 48), (54, 72), (9, 12),
                 (5, 400), (400, 5), (18, 100), (100, 24), (25, 32), (1080, 1920),
                 *np.exp(DRAW.uniform(0, np.log(400), (40, 2))).astype(int)]
        for height, width in sizes:
            save(f"new/{height}x{width}.ppm", noise(height, width))
        crops = [0, 0, 1, 1], [0.13, 0.05, 0.97, 0.81], [0.9, 0.85, 1, 1]
        for fit, crop, color in itertools.product(("pad", "stretch", "cut"), crops, ("gray", "rgb")):
            with self.subTest(fit=fit, crop=crop, color=color):
                folder = train(["OK", "dent", "scratch"], "size=[18,24]", f"fit={fit}", f"crop={crop}", f"color={color}")
                # A half that is rounded the other way can change the color of all the padding by one level.
                rows = self.check_against_predict("new", tolerance=0.05)
                self.assertEqual(len(rows), len(os.listdir("new")))
                self.assertGreater(np.std([float(row["score"]) for row in rows]), 0.1)  # The score depends on the pixels.
                # A score could hide a wrong pixel, so the sample is also compared with that of the script.
                settings = json.loads(pathlib.Path(folder, "model.onnx.json").read_text())["preprocessing"]
                session, differences = load(SAMPLE_OUTPUT), []
                for row in rows:
                    sample = exact_sample(row["file"], settings)
                    differences.append(abs(outputs_of(session, row["file"])["images"] - sample))
                self.assertLessEqual(np.max(differences), 1)
                self.assertLess(np.mean(differences), 0.002)  # Only large images are rounded between the two passes.

    def test_a_camera_image_needs_memory_in_proportion(self):
        train(["OK", "NG"], "size=[224,224]", "color=rgb")
        pixels = noise(3648, 5472)
        save("large.ppm", pixels)
        self.check_against_predict("large.ppm")
        growth = run(sys.executable, "-c", f"""if True:
            import numpy, onnxruntime, re
            peak = lambda: 1024 * int(re.search(r"VmHWM:\\s*(\\d+)", open("/proc/self/status").read())[1])
            session, image = onnxruntime.InferenceSession("m.onnx"), numpy.ones({pixels.shape}, numpy.uint8)
            before = peak()
            session.run(None, dict(image=image))
            print(peak() - before)""")
        self.assertLess(int(growth), 7 * pixels.size)

    def test_a_wrong_input_gets_no_verdict(self):
        for settings in ["fit=pad"], ["fit=cut", "crop=[0.1,0.1,0.9,0.9]"], ["fit=stretch"]:
            train(["OK", "NG"], "size=[18,24]", *settings)
            session = load()
            for shape in (0, 0, 3), (0, 9, 3), (9, 0, 3), (9, 9), (9, 9, 1), (9, 9, 4), (3, 9, 9):
                with self.subTest(settings=settings, shape=shape), self.assertRaisesRegex(Exception, "ONNXRuntimeError"):
                    session.run(["verdict"], {"image": np.zeros(shape, np.uint8)})

    def test_without_a_threshold_the_most_probable_class_decides(self):
        for number in range(60):
            save(f"new/{number}.png", noise(9, 12))
        train(["OK", "dent", "scratch"], "size=[18,24]")
        rows = self.check_against_predict("new")
        self.assertEqual({row["class"] for row in rows}, {"OK", "dent", "scratch"})
        self.assertTrue(any(row["verdict"].startswith("OK") and float(row["score"]) > 0.1 for row in rows))

    def test_without_a_good_class_there_is_no_verdict(self):
        for number in range(20):
            save(f"new/{number}.png", noise(9, 12))
        train(["bolt", "nut", "washer"], "size=[18,24]")
        self.assertEqual(description()["outputs"], ["class", "probability", "probabilities", "doubtful"])
        for row in self.check_against_predict("new"):
            self.assertAlmostEqual(outputs_of(load(), row["file"])["probability"], float(row["probability"]), delta=0.01)

    def test_the_threshold_of_a_study_is_in_the_graph(self):
        study_of_spots("model.id=softmax")
        write_images("new", 60)
        rejected = []
        for rate in "5%", "50%":
            run(CLI, "export", "r", "m.onnx", f"--false-alarms={rate}")
            rejected.append(sum(row["verdict"].startswith("NG") for row in self.check_against_predict("new")))
        self.assertLess(rejected[0] + 10, rejected[1])

    def test_a_score_that_is_not_a_number_is_rejected(self):
        study_of_spots("model.id=softmax")
        for folder in "r", train(["OK", "NG"], "size=[18,24]"):
            run(CLI, "export", folder, "m.onnx")
            model = onnx.load("m.onnx")
            next(each for each in model.graph.initializer if each.name.endswith(".bias")).float_data[:] = [np.nan] * 2
            onnx.save(model, "m.onnx")
            self.assertEqual(outputs_of(load(), "m.onnx.example.ppm")["verdict"], 1)

    @unittest.skipUnless(WEIGHTS.exists() or "CI" in os.environ, "the pretrained weights are not installed")
    def test_a_pretrained_model_has_its_heat_map_and_its_license(self):
        study_of_spots(f"model.backbone={WEIGHTS}", "model.backbone_precision=float32")
        run(CLI, "export", "r", "m.onnx", "--heat-map")
        for number, size in enumerate([(13, 11), (97, 131), (24, 28)]):
            save(f"new/{number}.png", noise(*size))
        self.check_against_predict("new", tolerance=0.05)
        session = load()
        for answer in json.loads(run(CLI, "predict", "m.onnx", "new", "--json"))["answers"]:
            np.testing.assert_allclose(outputs_of(session, answer["file"])["heat_map"][0], answer["heat_map"], atol=0.1)
        check_example(self, "m.onnx.example.py", run(sys.executable, "m.onnx.example.py"))

        self.assertEqual(exported_files(), [*EXAMPLE_FILES, "m.onnx.license.txt"])
        notice = pathlib.Path("m.onnx.license.txt").read_text()
        for words in "DINOv2", "Meta Platforms", "were modified", "claim no rights", "END OF TERMS AND CONDITIONS":
            self.assertIn(words, notice)
        self.assertEqual(session.get_modelmeta().custom_metadata_map["backbone_license"], notice)
        remove_export()
        run(CLI, "export", "r", "m.onnx", "--fixed-size")
        self.assertEqual(exported_files(), sorted([*SCRIPT_FILES, "m.onnx.license.txt"]))

    def test_the_fixed_size_stays_for_those_who_need_it(self):
        folder = train(["OK", "NG"], "size=[18,24]")
        self.assertEqual(exported_files(), EXAMPLE_FILES)
        answers = predicted("OK-NG")
        remove_export()
        run(CLI, "export", folder, "m.onnx", "--fixed-size")
        self.assertEqual(exported_files(), SCRIPT_FILES)
        self.assertEqual(pathlib.Path("m.onnx").read_bytes(), pathlib.Path(folder, "model.onnx").read_bytes())
        self.assertEqual(load().get_inputs()[0].shape, ["N", 3, 18, 24])
        self.assertEqual(predicted("OK-NG"), answers)

        for name, number in itertools.product(("OK", "NG"), range(12)):
            save(f"deep/{name}/{number}.png", DRAW.integers(0, 4096, (16, 16), np.uint16))
        study("deep", "r", "--set=model.id=softmax", "--set=stop.steps=30")
        ended = subprocess.run([CLI, "export", "r", "m.onnx"], capture_output=True, text=True, check=True)
        self.assertIn("more than 8 bits", " ".join(ended.stderr.split()))
        self.assertEqual(exported_files(), SCRIPT_FILES)

    def test_the_files_of_the_user_are_kept(self):
        folder = train(["OK", "NG"], "size=[18,24]")
        for ending in ".example.py", ".example.cpp", ".example.ppm":
            own = pathlib.Path(f"other.onnx{ending}")
            own.write_text("mine")
            self.assertIn(own.name, run(CLI, "export", folder, "other.onnx", code=2))
            self.assertEqual(list(pathlib.Path().glob("other.*")), [own])
            own.unlink()
        pathlib.Path("m.onnx.py").write_text("mine")
        run(CLI, "export", folder, "m.onnx")
        self.assertEqual(pathlib.Path("m.onnx.py").read_text(), "mine")

    def test_an_export_keeps_the_input_that_programs_rely_on(self):
        folder = train(["OK", "NG"], "size=[18,24]")
        run(CLI, "export", folder, "fixed.onnx", "--fixed-size")
        contents = lambda: {file: file.read_bytes() for file in pathlib.Path().glob("*.onnx*")}
        before = contents()
        self.assertIn("--fixed-size", run(CLI, "export", folder, "fixed.onnx", code=2))
        self.assertIn("another name", " ".join(run(CLI, "export", folder, "m.onnx", "--fixed-size", code=2).split()))
        self.assertEqual(contents(), before)
        run(CLI, "export", folder, "fixed.onnx", "--fixed-size")
        self.assertEqual(len(rows_of(run(sys.executable, "fixed.onnx.py", "OK-NG"))), 40)

    def test_the_script_refuses_a_newer_description(self):
        run(CLI, "export", train(["OK", "NG"], "size=[18,24]"), "fixed.onnx", "--fixed-size")
        file = pathlib.Path("fixed.onnx.json")
        file.write_text(file.read_text().replace('"schema_version": 1', '"schema_version": 2', 1))
        ended = subprocess.run([sys.executable, "fixed.onnx.py", "OK-NG"], capture_output=True, text=True)
        self.assertEqual((ended.returncode, ended.stdout), (1, ""))
        self.assertIn("newer version", ended.stderr)

    def test_no_answer_is_a_formula_whichever_separator_a_spreadsheet_uses(self):
        run(CLI, "export", train(["OK", "dent;=1+1;"], "size=[18,24]"), "fixed.onnx", "--fixed-size")
        for name in "a\t@b", 'c;" -1', "d\n+1", "e;f":
            save(f"new/{name}.png", noise(18, 24))
        for command in (sys.executable, "fixed.onnx.py"), (CLI, "predict", "fixed.onnx", "--csv"):
            text = run(*command, "new")
            self.assertIn("p(dent;'=1+1;)", text)
            self.assertIn("e;f.png", text)
            for separator in ",;\t":
                cells = [cell for row in csv.reader(text.splitlines(), delimiter=separator) for cell in row]
                self.assertEqual([cell for cell in cells if re.match(r' *([=+@]|-1\.png)', cell)], [])

    def test_the_exports_of_earlier_versions_predict_as_they_did(self):
        for version in "3.1", "4.0":
            os.mkdir(version)
            run("tar", "-xf", ROOT / f"tests/support/data/stored/{version}.tar.xz", "-C", version)
            expected = rows_of(pathlib.Path(version, "new-rows.expected.csv").read_text())
            script = sys.executable, ROOT / "engine/learning/model_files/predict.py", "--model", "table-model.onnx"
            for command in (CLI, "predict", "table-model.onnx", "--csv"), script:
                rows = rows_of(run(*command, "new-rows.csv", cwd=version))
                self.assertEqual([row["verdict"] for row in rows], [row["verdict"] for row in expected])
                np.testing.assert_allclose(*([float(row["score"]) for row in each] for each in (rows, expected)), atol=1e-4)

    def test_the_python_example(self):
        for _ in exports_for_examples():
            check_example(self, "m.onnx.example.py", run(sys.executable, "m.onnx.example.py"))
        train(["OK", "NG"], "size=[18,24]", "color=gray")
        session, pixels = load(SAMPLE_OUTPUT), np.asarray(Image.open("m.onnx.example.ppm"))
        right, *wrong = (session.run(["images"], {"image": each})[0] for each in (
            pixels, pixels[..., ::-1], pixels[::-1], pixels.transpose(1, 0, 2)))
        self.assertGreater(min(abs(each - right).mean() for each in wrong), 5)  # The test image reveals the usual mistakes.
        exif = Image.Exif()
        exif[0x0112] = 6
        Image.fromarray(np.dstack([noise(31, 47), noise(31, 47)[..., 0]])).save("turned.png", exif=exif)
        score = float(run(sys.executable, "m.onnx.example.py", "turned.png").split()[1].rstrip(","))
        self.assertAlmostEqual(score, float(predicted("turned.png")[0]["score"]), delta=0.01)
        save("deep.png", np.zeros((9, 9), np.uint16))
        run(sys.executable, "m.onnx.example.py", "deep.png", code=1)


def exports_for_examples():
    """Exports one model after another. The narrowest crop gets a test image of one color."""
    for classes, *settings in ((["OK", "NG"], "color=gray", "fit=pad", "crop=[0.13,0.05,0.97,0.81]"),
                               (["OK", "NG"], "color=rgb", "fit=cut", "crop=[0.5,0,0.51,1]"), (["bolt", "nut"], "color=rgb")):
        yield train(classes, "size=[18,24]", *settings)
    study_of_spots("model.id=softmax")
    yield run(CLI, "export", "r", "m.onnx")


def check_example(test, source, printed):
    """An example must print what its comment announces, and that must be the answer of `predict`."""
    text = pathlib.Path(source).read_text()
    test.assertLessEqual(len(text.splitlines()), 30)
    test.assertIn("SPDX-License-Identifier: MIT-0", text)
    (row,) = predicted("m.onnx.example.ppm")
    if row["verdict"]:
        expected = "score", float(row["score"]), "verdict", int(row["verdict"] != "OK")
    else:
        expected = "probability", float(row["probability"]), "class", description()["class_names"].index(row["class"])
    value_name, value, answer_name, answer = re.match(r"(\w+) (\S+), (\w+) (\d+)\n", printed).groups()
    test.assertEqual((value_name, answer_name, int(answer)), (expected[0], *expected[2:]))
    for each in value, re.search(rf"prints about: {value_name} (\S+)\n", text)[1]:
        test.assertAlmostEqual(float(each), expected[1], delta=0.01)


class CppExample(test_study.InFolder):
    def test_it_needs_only_onnx_runtime(self):
        header = next(CPP_RUNTIME.glob("include/**/onnxruntime_cxx_api.h"), None)
        if header is None:
            self.assertNotIn("CI", os.environ, "ONNX Runtime for C++ is required in CI")
            print("SKIP: ONNX Runtime for C++ is not installed (tests/run.sh --full installs it with micromamba)")
            self.skipTest("ONNX Runtime for C++ is not installed")
        for _ in exports_for_examples():
            run("c++", "-std=c++17", "-Wall", "-Wextra", "-Werror", "m.onnx.example.cpp", "-I", header.parent,
                "-L", CPP_RUNTIME / "lib", f"-Wl,-rpath,{CPP_RUNTIME / 'lib'}", "-lonnxruntime", "-o", "example")
            check_example(self, "m.onnx.example.cpp", run("./example", "m.onnx", "m.onnx.example.ppm"))
        save("other.ppm", noise(131, 77))
        score = float(run("./example", "m.onnx", "other.ppm").split()[1].rstrip(","))
        self.assertAlmostEqual(score, float(predicted("other.ppm")[0]["score"]), delta=0.01)
        save("other.png", noise(9, 9))
        run("./example", "m.onnx", "other.png", code=1)


if __name__ == "__main__":
    unittest.main()
