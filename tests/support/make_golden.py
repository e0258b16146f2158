#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Records training steps of PyTorch in data/golden.json, for test_golden.

usage: make_golden.py NET...

The cases of the named networks are replaced, and the others stay as they are. Nothing is random: parameters, inputs and
labels come from closed formulas, which test_golden.cpp repeats. A case holds the losses of three SGD steps and, for every
parameter tensor, a digest of its first gradient and of its final values.
"""
import argparse
import json
import math
from pathlib import Path

import torch
from torch import nn
from torch.nn import functional



class SubtractMean(nn.Module):
    def forward(self, x):
        return x - 0.75 * x.mean((1, 2, 3), keepdim=True)


class GlobalAverageMaxPool(nn.Module):
    def forward(self, x):
        return torch.cat([x.mean((2, 3)), functional.adaptive_max_pool2d(x, 1).flatten(1)], 1)


class Block(nn.Module):
    """The BasicBlock of torchvision with group normalization."""

    def __init__(self, channels, filters, stride):
        super().__init__()
        self.main = nn.Sequential(nn.Conv2d(channels, filters, 3, stride, 1, bias=False), nn.GroupNorm(2, filters), nn.ReLU(),
                                  nn.Conv2d(filters, filters, 3, 1, 1, bias=False), nn.GroupNorm(2, filters))
        self.shortcut = nn.Identity() if stride == 1 else nn.Sequential(
            nn.Conv2d(channels, filters, 1, stride, bias=False), nn.GroupNorm(2, filters))

    def forward(self, x):
        return functional.relu(self.main(x) + self.shortcut(x))


# The input shape and the layers of each network. Dropout is left out, because the masks could not be the same.
NETS = {
    "softmax": ((1, 28, 28), [nn.Flatten(), nn.Linear(784, 10)]),
    "mlp": ((1, 28, 28), [nn.Flatten(), nn.Linear(784, 256), nn.ReLU(), nn.Linear(256, 128), nn.ReLU(), nn.Linear(128, 10)]),
    "lenet5": ((1, 28, 28), [
        nn.Conv2d(1, 6, 5, padding=2), nn.ReLU(), nn.MaxPool2d(2), nn.Conv2d(6, 16, 5), nn.ReLU(), nn.MaxPool2d(2),
        nn.Flatten(), nn.Linear(400, 120), nn.ReLU(), nn.Linear(120, 84), nn.ReLU(), nn.Linear(84, 10)]),
    "easgd-cnn": ((3, 28, 28), [
        nn.Conv2d(3, 64, 5), nn.ReLU(), nn.MaxPool2d(2), nn.Conv2d(64, 128, 5), nn.ReLU(), nn.MaxPool2d(2),
        nn.Conv2d(128, 64, 3), nn.ReLU(), nn.Flatten(), nn.Linear(256, 256), nn.ReLU(), nn.Linear(256, 10)]),
    "strided-cnn": ((3, 32, 32), [
        nn.Conv2d(3, 20, 3, 2, 1), nn.ReLU(), nn.Conv2d(20, 33, 3, 1, 1), nn.ReLU(), nn.AvgPool2d(2),
        nn.Flatten(), nn.Linear(33 * 64, 7)]),
    # With this shape, no input of a ReLU is so close to 0 that rounding decides its sign and thereby the gradient.
    "compact-cnn": ((3, 27, 40), [
        SubtractMean(), nn.Conv2d(3, 16, 5, 2, 2), nn.ReLU(), nn.Conv2d(16, 32, 3, 2, 1), nn.ReLU(),
        nn.Conv2d(32, 32, 3, 1, 1), nn.ReLU(), nn.Conv2d(32, 64, 3, 2, 1), nn.ReLU(), nn.Conv2d(64, 64, 3, 1, 1), nn.ReLU(),
        GlobalAverageMaxPool(), nn.Linear(128, 6)]),
    # The shape is chosen for the same reason.
    "resnet20": ((3, 11, 9), [
        nn.Conv2d(3, 16, 3, 1, 1), nn.GroupNorm(2, 16), nn.ReLU(), Block(16, 16, 1), Block(16, 16, 1), Block(16, 16, 1),
        Block(16, 32, 2), Block(32, 32, 1), Block(32, 32, 1), Block(32, 64, 2), Block(64, 64, 1), Block(64, 64, 1),
        nn.AdaptiveAvgPool2d(1), nn.Flatten(), nn.Linear(64, 10)]),
}
SETTINGS = [{"lr": 0.1, "momentum": 0.0, "weight_decay": 0.0, "nesterov": False},
            {"lr": 0.05, "momentum": 0.9, "weight_decay": 1e-4, "nesterov": False},
            {"lr": 0.05, "momentum": 0.9, "weight_decay": 1e-4, "nesterov": True}]
# resnet20 has 66 tensors, so it gets one setting and fewer entries to keep the file small.
DEEP_SETTING = {"lr": 0.01, "momentum": 0.9, "weight_decay": 1e-4, "nesterov": False}


def fill(shape, seed, amplitude):
    i = torch.arange(math.prod(shape), dtype=torch.float64)
    return (amplitude * torch.sin(0.7 * i + 1.3 * seed + 0.001 * i * i)).float().reshape(shape)


def digest(tensor, entries):
    """The sum, the L2 norm and some entries with their indices."""
    values = tensor.detach().double().flatten()
    indices = sorted({k * (values.numel() - 1) // (entries - 1) for k in range(entries)})
    return {"shape": list(tensor.shape), "sum": values.sum().item(), "l2": values.norm().item(),
            "samples": [[k, values[k].item()] for k in indices]}


def record(name, setting):
    shape, layers = NETS[name]
    net = nn.Sequential(*layers)
    parameters = list(net.parameters())
    owners = [module for module in net.modules() for _ in module.parameters(recurse=False)]
    with torch.no_grad():
        for t, (parameter, owner) in enumerate(zip(parameters, owners)):
            fan_in = owner.weight[0].numel()
            parameter.copy_(fill(parameter.shape, t + 1, math.sqrt(2 / fan_in) * (0.1 if parameter.dim() == 1 else 1)))
            if isinstance(owner, nn.GroupNorm) and parameter is owner.weight:
                parameter += 1
    batch, entries = (2, 3) if name == "resnet20" else (8, 16)
    classes = parameters[-1].numel()
    images = fill((batch, *shape), 101, 1.0)
    labels = torch.tensor([(3 * k + 1) % classes for k in range(batch)])
    optimizer = torch.optim.SGD(parameters, **setting)
    smoothing = 0.1 if name == "compact-cnn" else 0.0  # As in the proposed recipe.
    losses, gradients = [], None
    for _ in range(3):
        optimizer.zero_grad()
        loss = functional.cross_entropy(net(images), labels, label_smoothing=smoothing)
        loss.backward()
        losses.append(loss.item())
        gradients = gradients or [digest(parameter.grad, entries) for parameter in parameters]
        optimizer.step()
    return {"net": name, "torch": torch.__version__, "input": [batch, *shape], "classes": classes, **setting,
            "label_smoothing": smoothing, "losses": losses,
            "first_gradients": gradients, "final_parameters": [digest(parameter, entries) for parameter in parameters]}


def main():
    parser = argparse.ArgumentParser(description=__doc__.splitlines()[0])
    parser.add_argument("nets", nargs="+", choices=NETS)
    nets = parser.parse_args().nets
    torch.set_num_threads(1)
    path = Path(__file__).parent / "data" / "golden.json"
    golden = json.loads(path.read_text(encoding="utf-8"))
    golden["cases"] = [case for case in golden["cases"] if case["net"] not in nets]
    golden["cases"] += [record(name, setting) for name in nets for setting in ([DEEP_SETTING] if name == "resnet20" else SETTINGS)]
    path.write_text(json.dumps(golden, indent=1), encoding="utf-8")


main()
