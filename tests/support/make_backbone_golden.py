#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Prints data/backbone_golden.json: every seventh feature that timm's ResNet-18 computes for generated images.

usage: make_backbone_golden.py model.safetensors        (needs torch, timm and safetensors)
"""
import json
import sys

import timm
import torch
from safetensors.torch import load_file

model = timm.create_model("resnet18").eval()
model.load_state_dict(load_file(sys.argv[1]))
mean, deviation = (torch.tensor(model.pretrained_cfg[key]).view(1, 3, 1, 1) for key in ("mean", "std"))
cases = []
for channels, height, width, enlargement in [(3, 224, 224, 1), (1, 200, 150, 1), (1, 40, 24, 2), (3, 32, 32, 3)]:
    c, y, x = torch.meshgrid(torch.arange(channels), torch.arange(height), torch.arange(width), indexing="ij")
    image = (x * y // 7 + 3 * x + 80 * c) % 256  # The same as patternImage() in test_backbone.cpp.
    scaled = torch.nn.functional.interpolate((image[None] / 255 - mean) / deviation, scale_factor=enlargement, mode="bilinear")
    with torch.no_grad():
        stages = model.forward_intermediates(scaled, indices=[2, 3], intermediates_only=True)
    features = torch.cat([pooled for stage in stages for pooled in (stage.mean((2, 3)), stage.amax((2, 3)))], 1)[0]
    cases.append({"shape": [channels, height, width], "features": [round(value, 6) for value in features[::7].tolist()]})
print(json.dumps(cases))
