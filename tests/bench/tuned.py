# SPDX-License-Identifier: GPL-3.0-or-later
"""Tunes protocols and compares them with 20 seeds that tuning never saw. All statistics are those of `gossiplab-cli compare`."""

import json
import subprocess

SEEDS = list(range(101, 121))
TUNED_COLUMNS = ["training.learning_rate", "exchange_rate", "coupling"]

NAMES = {"gosgd": "GoSGD", "update-gossip": "Update gossip", "allreduce": "All-reduce",
         "local-sgd": "Local SGD", "diloco": "DiLoCo", "sparse-broadcast": "Sparse broadcast", "easgd": "EASGD",
         "downpour": "Downpour"}


def compare(cli, comparison, folder):
    """Runs `comparison` in `folder`, or resumes or only reads it if it is there already, and returns its result."""
    folder.parent.mkdir(parents=True, exist_ok=True)
    file = folder.with_name(folder.name + ".json")
    file.write_text(json.dumps(comparison))
    command = [cli, "compare", file, "--out", folder, "--resume", "--json", "--quiet"]
    return json.loads(subprocess.run(command, check=True, stdout=subprocess.PIPE).stdout)


def best_points(cli, comparison, folder, seeds=10):
    """Returns each variant's best finalist of `compare --tune`, with the seeds 1 to `seeds`: the fastest, or else the most accurate.

    The search itself recommends less traffic at up to a tenth more time, which would handicap a protocol in a race.
    """
    def rank(point):
        return -point["reached"], point["time_to_target_s"] or 0, -(point["score"] or 0)

    search = compare(cli, {**comparison, "seeds": list(range(1, seeds + 1)), "tune": True}, folder)
    return [min((point for point in search["points"] if point["variant"] == variant["variant"]), key=rank)
            for variant in search["variants"]]


def values_of(row):
    """Returns the protocol and the tuned values of a row, as the `set` of a variant."""
    return {key: json.loads(value) for key, value in (setting.split("=", 1) for setting in row["settings"])}


def tune_and_compare(cli, scenario, settings, protocols, folder):
    """Returns the result for SEEDS, with its `comparison`. Each variant has its tuned values."""
    variants = [{"set": {"protocol.id": name}} for name in protocols]
    tuned = best_points(cli, {"scenario": scenario, "set": settings, "variants": variants}, folder / "tuning", seeds=4)
    # Without a validation set, the target is timed on the test data.
    comparison = {"scenario": scenario, "set": [*settings, "dataset.split.validation_share=0"], "seeds": SEEDS,
                  "variants": [{"name": NAMES[row["protocol"]], "set": values_of(row)} for row in tuned]}
    result = {**compare(cli, comparison, folder / "result"), "comparison": comparison}
    for row, found in zip(result["variants"], tuned):
        row.update({key: found[key] for key in TUNED_COLUMNS})
    return result
