# SPDX-License-Identifier: GPL-3.0-or-later
"""Tunes protocols and compares them with 20 seeds that tuning never saw. All statistics are those of `gossiplab-cli compare`."""

import json
import subprocess

TUNING_SEEDS = [1, 2, 3]
SEEDS = list(range(101, 121))

NAMES = {"gosgd": "GoSGD", "gosgd-rr": "Round-robin GoSGD", "update-gossip": "Update gossip", "allreduce": "All-reduce",
         "local-sgd": "Local SGD", "diloco": "DiLoCo", "sparse-broadcast": "Sparse broadcast", "easgd": "EASGD",
         "downpour": "Downpour"}

# The parameter that `compare --tune` searches beside the learning rate.
EXCHANGE_RATES = {"gosgd": "probability", "gosgd-rr": "probability", "update-gossip": "density", "sparse-broadcast": "density",
                  "local-sgd": "tau", "diloco": "tau", "easgd": "tau", "downpour": "tau"}


def compare(cli, comparison, folder):
    """Runs `comparison` in `folder`, or resumes or only reads it if it is there already, and returns its result."""
    folder.parent.mkdir(parents=True, exist_ok=True)
    file = folder.with_name(folder.name + ".json")
    file.write_text(json.dumps(comparison))
    command = [cli, "compare", file, "--out", folder, "--resume", "--json", "--quiet"]
    return json.loads(subprocess.run(command, check=True, stdout=subprocess.PIPE).stdout)


def variant(name, parameters, learning_rate=None, exchange_rate=None):
    exchange = {} if exchange_rate is None else {EXCHANGE_RATES[name]: exchange_rate}
    learning = {} if learning_rate is None else {"learning_rate": learning_rate}
    own = {f"protocol_overrides.{name}.{key}": value for key, value in {**parameters, **exchange, **learning}.items()}
    return {"name": NAMES[name], "set": {"protocol.id": name, **own}}


def most_accurate_on_diagonal(cli, common, name, parameters, found, folder):
    """More local steps need a lower learning rate. The search misses that, because it changes one setting at a time."""
    rates = [{"learning_rate": found["learning_rate"] / 2**step, "exchange_rate": max(1, round(found["exchange_rate"] * 3**step))}
             for step in (-1, 0, 1)]
    variants = [{**variant(name, parameters, **rate), "name": str(rate["learning_rate"])} for rate in rates]
    rows = compare(cli, {**common, "variants": variants, "seeds": TUNING_SEEDS}, folder)["variants"]
    scores = [row["score"] or 0 for row in rows]
    return rates[scores.index(max(scores))]


def tune_and_compare(cli, scenario, settings, protocols, folder, with_diagonal=()):
    """Returns the result for SEEDS, with its `comparison`. Each variant has its tuned `learning_rate` and `exchange_rate`.

    `protocols` gives the fixed parameters by protocol id. An exchange rate among them is not tuned, and is returned as None.
    The protocols in `with_diagonal` also go through most_accurate_on_diagonal().
    """
    common = {"scenario": scenario, "set": settings}
    variants = [variant(name, parameters) for name, parameters in protocols.items()]
    tuned = compare(cli, {**common, "variants": variants, "seeds": TUNING_SEEDS[:1], "tune": True}, folder / "tuning")["variants"]
    rates = {row["protocol"]: {"learning_rate": row["training.learning_rate"], "exchange_rate": row["exchange_rate"]} for row in tuned}
    for name in with_diagonal:
        rates[name] = most_accurate_on_diagonal(cli, common, name, protocols[name], rates[name], folder / name)
    variants = [variant(name, parameters, **rates[name]) for name, parameters in protocols.items()]
    comparison = {**common, "variants": variants, "seeds": SEEDS}
    result = {**compare(cli, comparison, folder / "result"), "comparison": comparison}
    for row in result["variants"]:
        row.update(rates[row["protocol"]])
    return result
