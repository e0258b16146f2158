# SPDX-License-Identifier: GPL-3.0-or-later
"""The study's arithmetic, as an oracle: from out-of-fold scores to the page.

    python3 study_oracle.py STUDY_FOLDER   prints the numbers of page 1, computed from its scores.csv

Inputs are arrays with one entry per sample. Labels and sites count from 0, and a part belongs to one site.
  together[i]   the joint model's output for sample i, from the fold that did not train on i
  alone[s][i]   the same for the lone model of site s; pass None when there are no real sites
With a good class (label 0), an output is the log-odds of "not good": probabilities would round to ties.
Without one, it is the predicted label. Results are fractions. Means, thresholds and costs are exact;
the ends of intervals depend on the random generator, by up to about a tenth of the interval's width.
"""
import csv
import json
import pathlib
import sys

import numpy as np

FOLDS = 5
MARGIN = 0.05  # a gain below this is not worth a network
KNOWN_KIND = 5  # a site with fewer parts of a kind lacks it
RATES = (0.001, 0.002, 0.005, 0.01, 0.02, 0.05, 0.1, 0.2, 0.3, 0.5)  # the slider's stops


def site_rate(good_scores, rate):
    """At least two good samples must reach the threshold: resting on one, the intervals are too narrow."""
    return max(rate, 2 / (len(good_scores) + 1))


def threshold(good_scores, rate):
    """Scores above it are rejected. It is the (n + 1) * rate-th highest good score, interpolated."""
    return float(np.quantile(good_scores, 1 - site_rate(good_scores, rate), method="weibull"))


def missed(good_scores, good_weights, defect_scores, rate):
    """How far each defect is missed, per row of weights. Row 0 counts; the others average over 0.5 to 1.5 times the rate."""
    n, order = len(good_scores), np.argsort(-good_scores)
    running = np.pad(good_weights[:, order].cumsum(1), ((0, 0), (1, 0)))
    outscored_by = running[:, np.searchsorted(-good_scores[order], -defect_scores, "right")] / running[:, -1:]
    rate_to_catch = (n * outscored_by + 0.5) / (n + 1)
    shares = np.clip(rate_to_catch / site_rate(good_scores, rate) - 0.5, 0, 1)
    shares[0] = defect_scores <= threshold(good_scores, rate)
    return shares


def tally(outputs, labels, weights, tested, rate, classes):
    """What one site sends: sums indexed by [errors alone, errors together, tested][replicate][class]."""
    if rate is None:
        errors = [output[tested] != labels[tested] for output in outputs]
        columns = np.eye(classes)[labels[tested]]
    else:
        good = labels == 0
        errors = [missed(output[good], weights[:, good], output[tested], rate) for output in outputs]
        columns = np.ones((tested.sum(), 1))  # all kinds of defect count as one class
    return np.array([(weights[:, tested] * error) @ columns for error in (*errors, 1)])


def summarize(sums, part_count, rng):
    """Row 0 is the estimate. The replicates get half an imagined part that only one arm misses, for each arm."""
    sums = sums[:, :, sums[2, 0] > 0]
    imagined = rng.gamma(0.5 / sums.shape[2], sums[2, 0].sum() / part_count, sums[:2].shape)
    imagined[:, 0] = 0
    alone, together = ((sums[:2] + imagined) / (sums[2] + imagined.sum(0))).mean(2)

    def interval(values):
        mean, low, high = map(float, (values[0], *np.quantile(values[1:], [0.025, 0.975])))
        return {"mean": mean, "low": min(low, mean), "high": max(high, mean)}

    return {"alone": interval(alone), "together": interval(together), "gain": interval(alone - together)}


def verdict(own, unseen, one_site_gains_much):
    def wins(test):
        return test is not None and test["gain"]["low"] > 0 and test["gain"]["high"] >= MARGIN

    if wins(own):
        return "together"
    if wins(unseen) and own["gain"]["high"] > -MARGIN:
        return "together-for-unseen-kinds"
    return "alone" if own["gain"]["high"] < MARGIN and not one_site_gains_much else "open"


def study(alone, together, labels, sites, parts, rate=0.05, replicates=2000, seed=0):
    """The page. Numbers are missed defects or, with rate=None (no good class), 1 - balanced accuracy."""
    rng, classes, names = np.random.default_rng(seed), labels.max() + 1, np.unique(sites).tolist()
    counts = {s: np.array([len(set(parts[(sites == s) & (labels == c)])) for c in range(classes)]) for s in names}
    with_good = [s for s in names if rate is not None and counts[s][0] >= FOLDS]
    scored = [s for s in names if rate is None or (s in with_good and counts[s][1:].any())]
    if not scored:
        raise ValueError("No site has five good parts and a defect.")
    sums, tested_parts = {"own": 0, "unseen": 0}, {"own": set(), "unseen": set()}
    for host in scored:  # needs only the host's samples, and the other sites' models and class counts
        here = sites == host
        label, part = labels[here], np.unique(parts[here], return_inverse=True)[1]
        weights = rng.exponential(size=(replicates + 1, part.max() + 1))[:, part]  # no replicate loses a class
        weights[0] = 1
        for owner in [host] if alone is None else names:
            test, tested = "own" if owner == host else "unseen", (label > 0) | (rate is None)
            if test == "unseen":
                tested &= (counts[owner][label] < KNOWN_KIND) & (counts[host][label] >= KNOWN_KIND)
            if tested.any():
                outputs = (together if alone is None else alone[owner])[here], together[here]
                sums[test] += tally(outputs, label, weights, tested, rate, classes)
                tested_parts[test] |= {(host, each) for each in part[tested]}
    page = {test: summarize(sums[test], len(found), rng) if found else None for test, found in tested_parts.items()}

    def gains_much(site):
        good, defects = (sites == site) & (labels == 0), (sites == site) & (labels > 0)
        by_itself, shared = (np.sum(scores[defects] <= threshold(scores[good], rate)) for scores in (alone[site], together))
        return by_itself - shared >= max(5, 0.1 * defects.sum())

    page["verdict"] = None if alone is None else verdict(page["own"], page["unseen"], any(map(gains_much, with_good)))
    if alone is None:
        page["own"] = {"together": page["own"]["together"]}
    page["sites_not_scored"] = [s for s in names if s not in scored]
    good = {s: together[(sites == s) & (labels == 0)] for s in with_good}
    page["thresholds"] = {s: threshold(scores, rate) for s, scores in good.items()}
    page["missed"] = {s: int(np.sum(together[(sites == s) & (labels > 0)] <= limit)) for s, limit in page["thresholds"].items()}
    page["false_alarms"] = {s: site_rate(scores, rate) for s, scores in good.items()}
    return page


def costs(scores, labels, sites, defect_share, miss_price, alarm_price):
    """One arm's cost per part at each stop, and the cheapest stop. 0 passes everything, 1 rejects everything."""
    pass_all, reject_all = defect_share * miss_price, (1 - defect_share) * alarm_price
    cost = {0: pass_all, 1: reject_all}
    for rate in RATES:
        page = study(None, scores, labels, sites, np.arange(len(labels)), rate, replicates=1)
        alarms = np.mean([page["false_alarms"][s] for s in sites[labels == 0] if s in page["false_alarms"]])
        defects = np.sum((labels > 0) & ~np.isin(sites, page["sites_not_scored"]))
        misses = (sum(page["missed"].values()) + 1) / (defects + 1)  # none seen is not none
        cost[rate] = float(pass_all * misses + reject_all * alarms)
    return cost, min(cost, key=cost.get)


def read(folder, tables=None):
    """Returns the arguments of study(). On several PCs, `tables` are the scores.csv of the sites."""
    described = json.loads((folder / "study.json").read_text(encoding="utf-8"))
    classes, good, names = described["data"]["classes"], described["data"]["good_class"], [s["name"] for s in described["data"]["sites"]]
    classes.insert(0, classes.pop(good or 0))
    rows = [row for table in tables or [folder / "scores.csv"] for row in csv.DictReader(table.read_text(encoding="utf-8-sig").splitlines())]

    def column(name, convert=classes.index if good is None else float):
        return np.array([convert(row[name]) if row[name] else 0 for row in rows])

    alone = [column(f"local:{name}") for name in names] if len(names) > 1 else None
    return (alone, column("gossip" if alone else "centralized"), column("class", classes.index), column("site", names.index),
            column("part", int), None if good is None else described["false_alarm_rate"])


if __name__ == "__main__":
    print(json.dumps(study(*read(pathlib.Path(sys.argv[1]), list(map(pathlib.Path, sys.argv[2:])))), indent=1))
