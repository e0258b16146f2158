#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Times a training step (forward, backward, SGD with momentum 0.9) of the lab's networks in PyTorch, as a rival to measure against.

usage: pytorch_step.py MODEL BATCH [--threads N]     MODEL: easgd-cnn | lenet5 | compact-cnn | resnet20

Both memory layouts are tried; the faster one counts. The best of seven rounds of ten steps is printed as one JSON line:
seconds a step, images a second. The images are already in memory as floats: PyTorch is spared gathering them.
"""
import argparse
import json
import time

import torch
from torch import nn
from torch.nn import functional

ROUNDS = 7
STEPS = 10
LAYOUTS = {"contiguous": torch.contiguous_format, "channels_last": torch.channels_last}


def easgd_cnn():
    """Zhang et al., arXiv 1412.6651, section 5; input 3 x 28 x 28."""
    return (3, 28, 28), nn.Sequential(
        nn.Conv2d(3, 64, 5), nn.ReLU(), nn.MaxPool2d(2),
        nn.Conv2d(64, 128, 5), nn.ReLU(), nn.MaxPool2d(2),
        nn.Conv2d(128, 64, 3), nn.ReLU(),
        nn.Flatten(), nn.Linear(256, 256), nn.ReLU(), nn.Dropout(0.5), nn.Linear(256, 10))


def lenet5():
    return (1, 28, 28), nn.Sequential(
        nn.Conv2d(1, 6, 5, padding=2), nn.ReLU(), nn.MaxPool2d(2),
        nn.Conv2d(6, 16, 5), nn.ReLU(), nn.MaxPool2d(2),
        nn.Flatten(), nn.Linear(400, 120), nn.ReLU(), nn.Linear(120, 84), nn.ReLU(), nn.Linear(84, 10))


class SubtractMean(nn.Module):
    def forward(self, x):
        return x - 0.75 * x.mean((1, 2, 3), keepdim=True)


class GlobalAverageMaxPool(nn.Module):
    def forward(self, x):
        return torch.cat([x.mean((2, 3)), functional.adaptive_max_pool2d(x, 1).flatten(1)], 1)


def compact_cnn():
    layers, before = [SubtractMean()], 1
    for filters, kernel, stride in (16, 5, 2), (32, 3, 2), (32, 3, 1), (64, 3, 2), (64, 3, 1):
        layers += [nn.Conv2d(before, filters, kernel, stride, kernel // 2), nn.ReLU(inplace=True)]
        before = filters
    return (1, 64, 64), nn.Sequential(*layers, GlobalAverageMaxPool(), nn.Linear(2 * before, 10))


class Block(nn.Module):
    def __init__(self, channels, filters, stride):
        super().__init__()
        self.main = nn.Sequential(nn.Conv2d(channels, filters, 3, stride, 1, bias=False), nn.GroupNorm(2, filters), nn.ReLU(inplace=True),
                                  nn.Conv2d(filters, filters, 3, 1, 1, bias=False), nn.GroupNorm(2, filters))
        self.shortcut = nn.Identity() if stride == 1 else nn.Sequential(
            nn.Conv2d(channels, filters, 1, stride, bias=False), nn.GroupNorm(2, filters))

    def forward(self, x):
        return self.main(x).add_(self.shortcut(x)).relu_()


def resnet20():
    """He et al., arXiv 1512.03385, section 4.2, with group normalization and projections."""
    layers, before = [nn.Conv2d(3, 16, 3, 1, 1), nn.GroupNorm(2, 16), nn.ReLU(inplace=True)], 16
    for filters in 16, 16, 16, 32, 32, 32, 64, 64, 64:
        layers.append(Block(before, filters, filters // before))
        before = filters
    return (3, 32, 32), nn.Sequential(*layers, nn.AdaptiveAvgPool2d(1), nn.Flatten(), nn.Linear(before, 10))


MODELS = {"easgd-cnn": easgd_cnn, "lenet5": lenet5, "compact-cnn": compact_cnn, "resnet20": resnet20}


def best_step(model, batch, layout):
    """Least seconds a step."""
    shape, net = MODELS[model]()
    net = net.to(memory_format=layout)
    images = torch.randn(batch, *shape).to(memory_format=layout)
    labels = torch.randint(0, 10, (batch,))
    optimizer = torch.optim.SGD(net.parameters(), lr=0.01, momentum=0.9)

    def step():
        optimizer.zero_grad()
        loss = functional.cross_entropy(net(images), labels)
        loss.backward()
        optimizer.step()

    # One thread is timed by its CPU time, so that other programs do not slow the rival down.
    clock = time.process_time if torch.get_num_threads() == 1 else time.perf_counter
    best = float("inf")
    for turn in range(ROUNDS + 1):   # the first one warms up
        start = clock()
        for _ in range(STEPS):
            step()
        if turn > 0:
            best = min(best, (clock() - start) / STEPS)
    return best


def main():
    parser = argparse.ArgumentParser(description=__doc__.splitlines()[0])
    parser.add_argument("model", choices=MODELS)
    parser.add_argument("batch", type=int)
    parser.add_argument("--threads", type=int, default=1)
    arguments = parser.parse_args()
    torch.set_num_threads(arguments.threads)
    times = {name: best_step(arguments.model, arguments.batch, layout) for name, layout in LAYOUTS.items()}
    layout = min(times, key=times.get)
    print(json.dumps({"peer": "PyTorch " + torch.__version__, "model": arguments.model, "batch": arguments.batch, "threads": arguments.threads,
                      "layout": layout, "step_s": times[layout],
                      "images_per_second": arguments.batch / times[layout]}))


main()
