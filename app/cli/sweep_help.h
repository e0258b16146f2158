// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

namespace gossip::cli {

/// The text below the options in `gossiplab-cli sweep --help`.
inline constexpr const char* kSweepHelp =
    R"(A specification: three protocols that exchange equally often, at four rates, each with three seeds.
Keys that belong together change together; what is for one protocol stands under protocol_overrides.
  {"scenario": "paper-setting", "protocols": ["gosgd", "easgd", "local-sgd"], "seeds": [1, 2, 3], "kind": "list", "runs": [
    {"protocol.probability": 0.01, "protocol_overrides.easgd.tau": 100, "protocol_overrides.local-sgd.tau": 100},
    {"protocol.probability": 0.02, "protocol_overrides.easgd.tau": 50, "protocol_overrides.local-sgd.tau": 50},
    {"protocol.probability": 0.1, "protocol_overrides.easgd.tau": 10, "protocol_overrides.local-sgd.tau": 10},
    {"protocol.probability": 0.4, "protocol_overrides.easgd.tau": 3, "protocol_overrides.local-sgd.tau": 3}]}

Every value with every other, or points that fill the ranges:
  {"scenario": "slow-network", "keys": {"protocol.probability": [0.01, 0.1, 1],
    "network.loss": {"from": 0, "to": 0.4, "count": 5}}}
  {"scenario": "slow-network", "kind": "random", "budget_runs": 20,
    "keys": {"protocol.probability": {"from": 0.001, "to": 1, "scale": "log"}}}

With "halving" in place of "random" only the best settings run to the end. What is best: "goal": {"best": "accuracy",
"at_most": {"bytes_sent": 1e9}}, or time_to_target (the default), or bytes_to_target. With "keep": "figures" only the
summaries of runs stay on the disk.

Ctrl-C stops cleanly, and --resume goes on. A kill loses at most what the runs under way did since their checkpoints.
Exit codes: 0 done, 1 a run could not be done or written, or all diverged, 2 bad usage or bad input.

Examples:
  gossiplab-cli sweep rates.json --dry-run
  gossiplab-cli sweep rates.json --out results/rates --workers 4
  gossiplab-cli sweep results/rates --resume
  gossiplab-cli sweep rates.json --shard 2/8 --out results/rates-2)";

}  // namespace gossip::cli
