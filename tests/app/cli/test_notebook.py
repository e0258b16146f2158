# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs the manual's pandas example on a real comparison, and checks its tables against the folders of the runs."""
import html
import json
import os
import pathlib
import re
import subprocess
import sys
import tempfile
import unittest

ROOT = pathlib.Path(__file__).resolve().parents[3]
VENV = ROOT / "build/venv"
if VENV.exists() and pathlib.Path(sys.prefix).resolve() != VENV.resolve():
    os.execv(VENV / "bin/python", [VENV / "bin/python", "-B", *sys.argv])
os.environ["MPLBACKEND"] = "agg"
try:
    import matplotlib  # noqa: F401 (pandas needs it to plot)
    import pandas as pd
except ImportError:
    print("SKIP: pandas and Matplotlib are not installed (tests/run.sh --all installs them)")
    sys.exit("CI" in os.environ)

SCENARIO = {"schema_version": 1, "dataset": {"id": "digits"}, "model": {"id": "softmax"}, "protocol": {"id": "gosgd"},
            "workers": {"count": 4, "step_ms": 10}, "stop": {"seconds": 0.5, "epochs": 0}}


def cli(*arguments):
    subprocess.run([os.environ["GOSSIP_CLI"], *arguments], check=True, stdout=subprocess.DEVNULL)


def compare(*options):
    cli("compare", "small.json", "--seeds", "1-2", "-o", "loss", "-q", *options)
    return pd.read_csv("loss/runs.csv"), pd.read_csv("loss/curves.csv")


class Notebook(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.addCleanup(os.chdir, os.getcwd())
        os.chdir(folder.name)
        pathlib.Path("small.json").write_text(json.dumps(SCENARIO))

    def test_the_example_of_the_manual_draws_the_mean_curve_of_each_variant(self):
        runs, _ = compare("--vary", "network.loss=0,0.5")
        for language in ("en", "ja"):
            page = (ROOT / "resources/manual" / language / "files.html").read_text(encoding="utf-8")
            example = html.unescape(re.search("<pre>(import pandas[^<]*)</pre>", page)[1])
            self.assertLessEqual(len(example.splitlines()), 10)
            names = {}
            exec(example, names)
            pd.testing.assert_series_equal(names["means"].iloc[-1], runs.groupby("variant").test_accuracy.mean(),
                                           check_names=False)
            os.remove("curves.png")

    def test_the_tables_name_the_variants_and_have_every_row_of_every_run(self):
        runs, curves = compare("--protocols", "gosgd,d-psgd", "--vary", "network.latency_ms=0,20")
        self.assertEqual(set(runs.variant), set(pd.read_csv("loss/comparison.csv").iloc[:, 0]))
        self.assertEqual(runs.variant.nunique(), 4)
        for run in runs.itertuples():
            metrics = pd.read_csv(f"loss/runs/{run.run}/metrics.csv")
            own = curves[(curves.variant == run.variant) & (curves.seed == run.seed)]
            pd.testing.assert_frame_equal(own[metrics.columns].reset_index(drop=True), metrics, check_dtype=False)
            self.assertAlmostEqual(run.test_loss, metrics.test_loss.iloc[-1])
            self.assertAlmostEqual(run.train_loss, metrics.train_loss.dropna().iloc[-1])
        cli("export", "loss", "copy.csv")
        pd.testing.assert_frame_equal(pd.read_csv("copy.curves.csv"), curves)

    def test_the_runs_of_the_recommended_settings_are_marked(self):
        runs, curves = compare("--protocols", "gosgd,isolated", "--tune")
        self.assertFalse(set(runs.query("tuning == 1").seed) & set(runs.query("tuning == 0").seed))
        self.assertEqual(sorted(runs.query("chosen == 1").seed), [1, 1, 2, 2])
        self.assertEqual(set(curves.query("chosen == 1").run), set(runs.query("chosen == 1").run))


if __name__ == "__main__":
    unittest.main()
