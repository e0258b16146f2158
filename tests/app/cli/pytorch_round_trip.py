# SPDX-License-Identifier: GPL-3.0-or-later
"""Takes weights from PyTorch to Gossip Lab and back, in the current folder, for test_cli_init.

usage: pytorch_round_trip.py manual FILE.html | residual DTYPE

It reads 12 × 12 gray images from images.bin. For each NAME/model.onnx to compare, it writes PyTorch's class
probabilities to NAME.json.
"""
import html
import json
import re
import subprocess
import sys
from pathlib import Path

import torch
from safetensors.torch import load_file, save_file
from torch import nn

images = torch.tensor(list(Path("images.bin").read_bytes())).float().view(-1, 1, 12, 12)


def write_probabilities(name, logits):
    Path(name + ".json").write_text(json.dumps(logits.softmax(1).tolist()))


def run_manual(page):
    example = re.search(r'id="pytorch".*?<pre>(.*?)</pre>', Path(page).read_text("utf-8"), re.S).group(1)
    names = {}
    exec(html.unescape(example), names)
    write_probabilities("tuned", names["logits"](images))


class Block(nn.Module):
    """A residual block with the names of torchvision's BasicBlock."""

    def __init__(self, inputs, filters, stride, norm, bias=False):
        super().__init__()
        self.conv1, self.bn1 = nn.Conv2d(inputs, filters, 3, stride, 1, bias=bias), norm(filters)
        self.conv2, self.bn2 = nn.Conv2d(filters, filters, 3, 1, 1, bias=bias), norm(filters)
        self.downsample = nn.Identity()
        if stride != 1 or inputs != filters:
            self.downsample = nn.Sequential(nn.Conv2d(inputs, filters, 1, stride, bias=bias), norm(filters))

    def forward(self, x):
        return (self.bn2(self.conv2(self.bn1(self.conv1(x)).relu())) + self.downsample(x)).relu()


def network(folded):
    norm = nn.Identity if folded else nn.BatchNorm2d
    return nn.Sequential(nn.Conv2d(1, 8, 3, bias=folded), norm(8), nn.ReLU(),
                         Block(8, 8, 1, norm, folded), Block(8, 12, 2, norm, folded),
                         Block(12, 16, 2, lambda channels: nn.GroupNorm(4, channels)),
                         nn.AdaptiveAvgPool2d(1), nn.Flatten(), nn.Linear(16, 4))


# The flatten layer is left for Gossip Lab to insert.
LAYERS = [{"kind": "convolution", "filters": 8, "kernel": 3}, {"kind": "frozen-batch-norm"}, {"kind": "relu"},
          {"kind": "residual", "filters": 8, "groups": 0}, {"kind": "residual", "filters": 12, "stride": 2, "groups": 0},
          {"kind": "residual", "filters": 16, "stride": 2, "groups": 4}, {"kind": "global-average-pool"},
          {"kind": "linear", "units": 4}]


def run_residual(dtype):
    torch.manual_seed(1)
    inputs = (images / 255 - 0.5) / 0.25
    net = network(folded=False)
    optimizer = torch.optim.Adam(net.parameters(), 0.02)
    for _ in range(10):  # Training moves every scale, shift and running statistic away from its default.
        optimizer.zero_grad()
        nn.functional.cross_entropy(net(inputs), torch.arange(len(inputs)) % 4).backward()
        optimizer.step()
    save_file(net.to(getattr(torch, dtype)).state_dict(), "start.safetensors")
    write_probabilities("kept", net.float().eval()(inputs))

    Path("scenario.json").write_text(json.dumps({
        "dataset": {"id": "stripes", "scaling": [[127.5, 63.75]]}, "clock": "simulated", "stop": {"steps": 20},
        "model": {"layers": LAYERS, "init": "start.safetensors"}}))
    for arguments in ("run scenario.json --out kept --set training.learning_rate=1e-9",
                      "run scenario.json --out tuned", "export tuned tuned.safetensors"):
        subprocess.run(["gossiplab-cli"] + arguments.split(), check=True)
    net = network(folded=True)
    net.load_state_dict({name.removeprefix("layer"): w for name, w in load_file("tuned.safetensors").items()})
    write_probabilities("tuned", net.eval()(inputs))


{"manual": run_manual, "residual": run_residual}[sys.argv[1]](sys.argv[2])
