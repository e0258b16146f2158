# SPDX-License-Identifier: GPL-3.0-or-later
"""Measures what resources/docs/results/study.md reports. Needs NumPy, Pillow, pandas and scikit-learn.

    study.py CLI tiles FOLDER    heat maps and the export's false alarms, on magnetic tiles that the study has not seen
    study.py CLI table FILE      the AI4I table at three sites of unequal size, against scikit-learn, and its exports

Options that follow are passed to the study of the tiles.
"""
import json
import os
import pathlib
import shutil
import subprocess
import sys
import tempfile

import numpy as np
import pandas as pd
from PIL import Image
from sklearn.linear_model import LogisticRegression

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / "support"))
import study_oracle

CLI, SOURCE = (pathlib.Path(sys.argv[i]).resolve() for i in (1, 3))


def call(*arguments):
    return subprocess.run([CLI, *arguments], check=True, capture_output=True, text=True).stdout


def answers(study, site, *files):
    call("export", study, "m.onnx", "--model=together", "--site", site)
    return json.loads(call("predict", "m.onnx", *files, "--json"))["answers"]


def report(name, found, is_good):
    rejected, is_good = np.array([each["verdict"].startswith("NG") for each in found]), np.array(is_good)
    print(f"{name}: {rejected[is_good].sum()} of {is_good.sum()} false alarms, {(~rejected[~is_good]).sum()} of {(~is_good).sum()} missed")


def peaks_at_mask(answer):
    """The center of the hottest patch must lie within 1/16 of each side from a pixel of the mask."""
    heat = np.array(answer["heat_map"])
    mask = np.asarray(Image.open(pathlib.Path(answer["file"].replace("/images/", "/masks/")).with_suffix(".png")).convert("L"))
    peak = (np.array(np.unravel_index(heat.argmax(), heat.shape)) + 0.5) / heat.shape
    return (abs((np.argwhere(mask > 0) + 0.5) / mask.shape - peak).max(1) <= 1 / 16).any()


def tiles():
    rows = pd.read_csv(SOURCE / "list.csv").sort_values("site")
    shutil.copytree(SOURCE / "images", "data/images")
    is_new = rows.split == "test"
    rows[~is_new].drop(columns="split").to_csv("data/list.csv", index=False)
    call("study", "data/list.csv", "-o", "r", *sys.argv[4:])
    test = rows[is_new]
    found = [each for site, own in test.groupby("site") for each in answers("r", site, *(SOURCE / file for file in own.file))]
    report("export", found, test["class"] == "good")
    hits = [peaks_at_mask(each) for each, kind in zip(found, test["class"]) if kind != "good" and "heat_map" in each]
    print(f"the heat map peaks at the mask in {sum(hits)} of {len(hits)}")


def logistic_scores(table, folds):
    """Each site balances its classes, and counts by its size."""
    x, y = pd.get_dummies(table.drop(columns=["site", "result"])).to_numpy(float), (table.result == "NG").to_numpy()
    is_number, scores = ~np.isin(x, (0, 1)).all(0), np.zeros(len(x))
    for fold in set(folds):
        train, by_site, weights = folds != fold, x.copy(), np.ones(len(x))
        for here in ((table.site == site).to_numpy() for site in set(table.site)):
            by_site[here] = (x[here] - x[here & train & ~y].mean(0)) / x[here & train].std(0)
            weights[here] = (0.5 * (here & train).sum() / np.bincount(y[here & train]))[y[here].astype(int)]
        z = np.hstack([np.where(is_number, each, x) for each in ((x - x[train].mean(0)) / x[train].std(0), by_site)])
        features = np.hstack([z, abs(z), np.maximum(z - 1, 0), np.maximum(-z - 1, 0)])
        scores[~train] = LogisticRegression(max_iter=5000).fit(features[train], y[train], weights[train]).decision_function(features[~train])
    return scores


def table():
    source = pd.read_csv(SOURCE, sep=None, engine="python")
    for seed in 1, 2, 3:
        draw = np.random.default_rng(seed)
        rows = source.iloc[:, 2:8].assign(site=draw.choice(list("ABC"), len(source), p=[0.6, 0.3, 0.1]),
                                          result=np.where(source["Machine failure"], "NG", "OK")).sample(frac=1, random_state=seed)
        train, test = rows[:7000], rows[7000:].sort_values("site")
        train.to_csv("t.csv", index=False)
        for model in "mlp", "piecewise-linear":
            folder, found = f"{model}{seed}", []
            arms = json.loads(call("study", "t.csv", "-o", folder, "--json", f"--set=model.id={model}"))["arms"]
            for site, own in test.groupby("site"):
                own.to_csv("new.csv", index=False)
                found += answers(folder, site, "new.csv")
            report(model + "".join(f" {name} {arm['own']['missed']['mean']:.1%}" for name, arm in arms.items()), found, test.result == "OK")
        scores = pd.read_csv(f"{folder}/scores.csv")
        train, folds = train.iloc[scores["sample"].str.extract(r"(\d+)\D*$")[0].astype(int) - 2], scores.fold.to_numpy()
        alone = np.concatenate([logistic_scores(own, folds[train.site == site]) for site, own in train.groupby("site")])
        page = study_oracle.study([alone] * 3, logistic_scores(train, folds), *study_oracle.read(pathlib.Path(folder))[2:], replicates=1)
        print("scikit-learn", *(f"{arm} {page['own'][arm]['mean']:.1%}" for arm in ("alone", "together")))


with tempfile.TemporaryDirectory() as scratch:
    os.chdir(scratch)
    {"tiles": tiles, "table": table}[sys.argv[2]]()
