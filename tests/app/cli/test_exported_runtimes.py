# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs every kind of export in ONNX Runtime and in OpenVINO, both with their default settings, and compares them with `predict`.

OpenVINO's default is bfloat16 on a processor with avx512_bf16 or amx_bf16. On others, these tests show less.
"""
import itertools
import os
import pathlib
import random
import re
import subprocess
import sys
import unittest

import test_study  # It switches to the Python that has the runtimes.
from test_exported_graph import SAMPLE_OUTPUT, SCRIPT, description, load, noise, predicted, save, train
from test_study import CLI, WEIGHTS, rows_of, run, study, write_csv

# Importing OpenVINO's converter would send telemetry. The runtime needs neither.
sys.modules["openvino.tools.ovc"] = sys.modules["openvino_telemetry"] = None

import numpy as np
import onnx
import openvino
from PIL import Image

DRAW = np.random.default_rng(2)


def runtimes(appended=b""):
    """Returns a function for each runtime, which takes the inputs of m.onnx and returns its outputs by name."""
    core, session = openvino.Core(), load(appended)
    names = [output.name for output in session.get_outputs()]

    def in_openvino(**settings):
        compiled = core.compile_model(core.read_model(pathlib.Path("m.onnx").read_bytes() + appended), "CPU", settings)
        return lambda inputs: (lambda outputs: {name: outputs[name] for name in names})(compiled(inputs))

    # Which nodes OpenVINO fuses, and so their precision, depends on its number of threads.
    return {"ONNX Runtime": lambda inputs: dict(zip(names, session.run(names, inputs))),
            "OpenVINO": in_openvino(), "OpenVINO on one thread": in_openvino(INFERENCE_NUM_THREADS=1)}


def pixels_of(file):
    return np.array(Image.open(file).convert("RGB"))


def score_of(probabilities):
    good = description()["class_names"].index(description()["good_class"])
    return np.log(np.delete(probabilities, good).sum(dtype=float)) - np.log(float(probabilities[good]))


def write_discs(folder, count, dented=False):
    """A well-lit part whose good images differ only by the sensor's noise, so that a runtime's noise would stand out."""
    y, x = np.mgrid[:360, :500]
    for number in range(count):
        pixels = 60 + 130 * ((x - 250) ** 2 + (y - 180) ** 2 < 140 ** 2) + x / 40 + DRAW.normal(0, 2, x.shape)
        if dented:
            top, left = DRAW.integers(110, 210), DRAW.integers(180, 280)
            pixels[top:top + 40, left:left + 40] -= 60
        save(f"{folder}/{number}.pgm", pixels.astype(np.uint8))


class Runtimes(test_study.InFolder):
    def check_scores(self, runtime, scores, rows, tolerance):
        np.testing.assert_allclose(scores, [float(row["score"]) for row in rows], atol=tolerance, err_msg=runtime)
        self.assertEqual({row["verdict"][:2] for row in rows}, {"OK", "NG"})

    def check_study_of_discs(self, tolerance, *settings):
        write_discs("data/OK", 40)
        write_discs("data/NG", 20, True)
        write_discs("new/OK", 8)
        write_discs("new/NG", 4, True)
        study("data", "r", "--set=dataset.split.keep_similar_together=no", *(f"--set={each}" for each in settings))
        run(CLI, "export", "r", "m.onnx")
        rows = predicted("new")
        for name, runtime in runtimes().items():
            found = [runtime({"image": pixels_of(row["file"])}) for row in rows]
            self.check_scores(name, [each["score"][0] for each in found], rows, tolerance)
            for each, row in zip(found, rows):
                if abs(float(row["score"]) - float(row["threshold"])) > tolerance:
                    self.assertEqual(["OK", "NG"][each["verdict"][0]], row["verdict"], name)
            self.assertAlmostEqual(runtime({"image": pixels_of("m.onnx.example.ppm")})["score"][0], announced_score(), delta=0.01, msg=name)
        os.mkdir("fixed")
        os.chdir("fixed")
        run(CLI, "export", "../r", "m.onnx", "--fixed-size")
        samples = [next(SCRIPT["image_samples"](f"../{row['file']}", description()["preprocessing"]))[1] for row in rows]
        for name, runtime in runtimes().items():
            self.check_scores(name, [*map(score_of, runtime({"images": np.float32(samples)})["probabilities"])], rows, tolerance)

    def test_a_model_from_scratch(self):
        # The scores of its good parts lie within about 0.01 of each other, and so of the threshold.
        self.check_study_of_discs(0.001, "model.id=compact-cnn", "dataset.import.size=[24,32]", "stop.steps=600")

    @unittest.skipUnless(WEIGHTS.exists() or "CI" in os.environ, "the pretrained weights are not installed")
    def test_a_pretrained_model(self):
        # The discs are so alike that the study must give up its integers.
        self.check_study_of_discs(0.02, f"model.backbone={WEIGHTS}", "dataset.import.size=[56,84]", "stop.steps=300")

    @unittest.skipUnless(WEIGHTS.exists() or "CI" in os.environ, "the pretrained weights are not installed")
    def test_a_threshold_from_integers_holds_for_floats(self):
        test_study.write_images("data/OK", 40)
        test_study.write_images("new", 30)
        study("data", "r", f"--set=model.backbone={WEIGHTS}", "--set=dataset.import.size=[24,28]")
        run(CLI, "export", "r", "m.onnx")
        rows = predicted("new")
        scores = np.array([float(row["score"]) for row in rows])
        self.assertIn('"int8"', {each.key: each.value for each in onnx.load("m.onnx").metadata_props}["backbone"])
        for name, runtime in runtimes().items():
            exact = np.array([runtime({"image": pixels_of(row["file"])})["score"][0] for row in rows])
            self.assertLess(abs((exact - scores).mean()), 0.15 * scores.std(), name)
            self.assertGreater(np.corrcoef(exact, scores)[0, 1], 0.97, name)
            self.assertAlmostEqual(runtime({"image": pixels_of("m.onnx.example.ppm")})["score"][0], announced_score(), delta=0.01)

    def test_a_table_whose_tolerance_is_a_tiny_part_of_its_values(self):
        draw = random.Random(1)
        for products, model in itertools.product(({"P": 1500.2}, {"P": 1500.2, "Q": 2210.7}), ([], ["--set=model.id=mlp"])):
            with self.subTest(products=products, model=model):
                rows = [[site, product, f"{draw.gauss(20, 2):.2f}", f"{draw.gauss(length + 0.5 * (number % 3 == 0), 0.1):.3f}",
                         "OK" if number % 3 else "NG"] for site in "AB" for product, length in products.items() for number in range(90)]
                write_csv("t.csv", rows, ["site", "product", "force", "length", "result"])
                write_csv("new.csv", [row[:-1] for row in rows if row[0] == "A"], ["site", "product", "force", "length"])
                folder = f"r{len(os.listdir())}"
                study("t.csv", folder, "--set=stop.steps=150", *model)
                run(CLI, "export", folder, "m.onnx", "--model=together", "--site=A")
                samples = SCRIPT["table_samples"]("new.csv", description()["preprocessing"], "A")
                inputs = {"rows": np.float32([sample[1] for sample in samples])}
                if len(products) > 1:
                    inputs.update({key: np.float32([sample[4][key] for sample in samples]) for key in ("mean", "deviation")})
                for name, runtime in runtimes().items():
                    self.check_scores(name, [*map(score_of, runtime(inputs)["probabilities"])], predicted("new.csv"), 0.02)
                    self.assertEqual(self_check(runtime), [True] * len(products), name)

    def test_the_self_check_of_a_table_fails_if_its_rows_are_rounded(self):
        # The rows are rounded as in OpenVINO 2023.3. That leaves the mean 1504 as it is, and the product P intact.
        draw = random.Random(1)
        for products, passed in ({"P": 1500}, [False]), ({"P": 1504}, [False]), ({"P": 0, "Q": 1500}, [True, False]):
            with self.subTest(products=products):
                write_csv("t.csv", [[product, f"{draw.gauss(length + 0.8 * (number % 3 == 0), 0.15):.3f}", "OK" if number % 3 else "NG"]
                                    for product, length in products.items() for number in range(150)], ["product", "length", "result"])
                folder = f"r{len(os.listdir())}"
                study("t.csv", folder, "--set=stop.steps=150")
                run(CLI, "export", folder, "m.onnx")
                self.assertEqual(len(rows_of(run(sys.executable, "m.onnx.py", "t.csv"))), 150 * len(products))
                model = onnx.load("m.onnx")
                for node in model.graph.node:
                    node.input[:] = ["rounded" if name == "rows" else name for name in node.input]
                model.graph.node.insert(0, onnx.helper.make_node("Cast", ["short"], ["rounded"], to=onnx.TensorProto.FLOAT))
                model.graph.node.insert(0, onnx.helper.make_node("Cast", ["rows"], ["short"], to=onnx.TensorProto.BFLOAT16))
                onnx.save(model, "m.onnx")
                self.assertEqual(self_check(runtimes()["ONNX Runtime"]), passed)
                ended = subprocess.run([sys.executable, "m.onnx.py", "t.csv"], capture_output=True, text=True)
                self.assertEqual((ended.returncode, ended.stdout), (1, ""))
                self.assertIn("fails its self-check", ended.stderr)

    def test_every_size_crop_and_fit_gives_the_same_sample(self):
        sizes = [(1, 1), (2, 1), (9, 12), (18, 24), (19, 25), (5, 400), (240, 320), (1080, 1920), (3648, 5472), (40000, 12)]
        images = [noise(*size) for size in sizes]
        for (fit, color), crop in itertools.product({"pad": "gray", "stretch": "rgb", "cut": "rgb"}.items(),
                                                    ([0, 0, 1, 1], [0.131, 0.05, 0.977, 0.81])):
            train(["OK", "NG"], "size=[18,24]", f"fit={fit}", f"crop={crop}", f"color={color}")
            reference, other, _ = runtimes(SAMPLE_OUTPUT).values()  # test_exported_graph.py checks the first.
            for image in images:
                with self.subTest(fit=fit, crop=crop, size=image.shape):
                    expected, found = reference({"image": image}), other({"image": image})
                    difference = abs(found["images"] - expected["images"])
                    self.assertLessEqual(difference.max(), 1)
                    self.assertLess(difference.mean(), 0.02)
                    self.assertEqual(found["doubtful"], expected["doubtful"])

    def test_a_blank_frame_is_never_ok(self):
        for number in range(60):
            pixels = DRAW.normal(120, 12, (40, 48))
            pixels[10:20, 10:20] -= 90 * (number < 20)
            save(f"data/{'NG' if number < 20 else 'OK'}/{number}.png", pixels.clip(0, 255).astype(np.uint8))
        study("data", "r", "--set=model.id=softmax", "--set=stop.steps=90", "--set=dataset.import.size=[40,48]")
        run(CLI, "export", "r", "m.onnx", "--false-alarms=0.1%")
        usual = DRAW.normal(120, 12, (40, 48))
        frames = {"usual": usual, "wide": usual[:30], "black": 0 * usual, "white": 0 * usual + 255, "gray": 0 * usual + 120,
                  "flat": DRAW.normal(125, 1, usual.shape), "dark": usual / 12, "bright": usual + 110, "thumbnail": usual[:9, :11],
                  "rows": np.where(np.arange(40)[:, None] < 25, usual, 255), "columns": np.where(np.arange(48) < 36, usual, 255),
                  "striped": np.where(np.arange(48) % 4, usual, 200), "edge": np.where(np.arange(48) < 45, usual, 255)}
        for name, pixels in frames.items():
            save(f"new/{name}.png", pixels.clip(0, 255).astype(np.uint8))
        rows = predicted("new")
        self.assertEqual({pathlib.Path(row["file"]).stem for row in rows if not row["warning"]}, {"usual", "wide", "striped", "edge"})
        self.assertLessEqual({"OK", "OK?"}, {row["verdict"] for row in rows})
        for (name, runtime), row in itertools.product(runtimes().items(), rows):
            found = runtime({"image": pixels_of(row["file"])})
            self.assertEqual((found["verdict"][0], found["doubtful"][0]), (row["verdict"] != "OK", bool(row["warning"])), (name, row))

    def test_black_is_ok_in_a_dark_field(self):
        for number in range(60):
            pixels = np.zeros((48, 48), np.uint8)
            pixels[number % 48, number // 2] = 1  # It makes the files differ, and vanishes when they are shrunk.
            pixels[20:30, 10 + number % 9:30] = 200 * (number < 20)
            save(f"data/{'NG' if number < 20 else 'OK'}/{number}.png", pixels)
        train_on_data = "--set=model.id=softmax", "--set=stop.steps=90", "--set=dataset.import.size=[16,16]"
        study("data", "r", "--set=dataset.split.keep_similar_together=no", *train_on_data)
        run(CLI, "export", "r", "m.onnx")
        for runtime, (level, is_doubtful) in itertools.product(runtimes().values(), {0: 0, 60: 1, 255: 1}.items()):
            self.assertEqual(runtime({"image": np.full((48, 48, 3), level, np.uint8)})["doubtful"], is_doubtful)

    def test_the_self_check_fails_if_the_resizing_is_wrong(self):
        def rounded_positions(nodes):
            """Keeps only the highest bits of the windows' positions, as bfloat16 does."""
            for node in nodes:
                if node.op_type == "Gather" and node.input[0] == "image":
                    yield onnx.helper.make_node("Cast", [node.input[1]], ["f"], to=onnx.TensorProto.FLOAT)
                    yield onnx.helper.make_node("Cast", ["f"], ["b"], to=onnx.TensorProto.BFLOAT16)
                    yield onnx.helper.make_node("Cast", ["b"], ["rounded"], to=onnx.TensorProto.INT64)
                    yield onnx.helper.make_node("Min", ["rounded", node.input[1]], ["i"])
                    node.input[1] = "i"
                yield node

        for fit in "pad", "cut", "stretch":
            train(["OK", "NG"], "size=[18,24]", f"fit={fit}", "color=rgb")
            image, (height, width) = pixels_of("m.onnx.example.ppm"), (18, 24)
            self.assertGreaterEqual(image.shape[1], 600)
            score = lambda pixels: load().run(["score"], {"image": pixels})[0][0]
            self.assertAlmostEqual(score(image), announced_score(), delta=0.001)
            # An image of the sample's size passes the graph unchanged, so these stand for other ways to resize.
            mistakes = [Image.NEAREST, Image.BILINEAR] + [Image.BOX] * (fit != "stretch")
            for method in mistakes:
                wrong = np.asarray(Image.fromarray(image).resize((width, height), method))
                self.assertGreater(abs(score(wrong) - announced_score()), 0.01, (fit, method))
            model = onnx.load("m.onnx")
            nodes = [onnx.NodeProto.FromString(node.SerializeToString()) for node in rounded_positions(model.graph.node)]
            model.graph.ClearField("node")
            model.graph.node.extend(nodes)
            onnx.save(model, "m.onnx")
            printed = float(run(sys.executable, "m.onnx.example.py").split()[1].rstrip(","))
            self.assertGreater(abs(printed - announced_score()), 0.01, fit)


def self_check(runtime):
    """Follows the rule in the description of a table's model, and returns whether each case has passed."""
    check = description()["self_check"]
    return [np.allclose(runtime({name: np.float32(values) for name, values in case["inputs"].items()})["probabilities"],
                        case["probabilities"], check["relative_tolerance"], check["absolute_tolerance"]) for case in check["cases"]]


def announced_score():
    return float(re.search(r"prints about: score (\S+)", pathlib.Path("m.onnx.example.py").read_text())[1])


if __name__ == "__main__":
    unittest.main()
