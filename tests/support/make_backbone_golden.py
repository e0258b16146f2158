# SPDX-License-Identifier: GPL-3.0-or-later
"""Prints data/backbone_golden.json: every 499th feature of DINOv2-small in PyTorch. Takes the path of the weights."""
import json
import math
import sys

import torch
import torch.nn.functional as F
from safetensors.torch import load_file

PATCH, WIDTH, HEADS, TAPS = 14, 384, 6, (6, 9, 12)
MAX_PATCHES, MIN_PATCH_SIDE = 256, 4  # The side is in pixels of the original image.
MEAN, DEVIATION = torch.tensor([123.675, 116.28, 103.53]), torch.tensor([58.395, 57.12, 57.375])


class Backbone:
    def __init__(self, path, width, height):
        self.weights = load_file(path)
        side = max(MIN_PATCH_SIDE, math.sqrt(width * height / MAX_PATCHES))
        self.rows, self.columns = max(1, round(height / side)), max(1, round(width / side))
        stored = self.weights["embeddings.position_embeddings"][0]
        grid = F.interpolate(stored[1:].T.reshape(1, WIDTH, 37, 37), (self.rows, self.columns), mode="bicubic")
        self.positions = torch.cat([stored[:1], grid.reshape(WIDTH, -1).T])

    def layer(self, name):
        return self.weights[name + ".weight"], self.weights[name + ".bias"]

    def block(self, x, name):
        t = F.layer_norm(x, [WIDTH], *self.layer(name + "norm1"), eps=1e-6)
        q, k, v = (F.linear(t, *self.layer(name + "attention.attention." + part)).view(len(x), HEADS, -1).transpose(0, 1)
                   for part in ("query", "key", "value"))
        t = ((q / math.sqrt(WIDTH / HEADS) @ k.mT).softmax(-1) @ v).transpose(0, 1).flatten(1)
        x = x + F.linear(t, *self.layer(name + "attention.output.dense")) * self.weights[name + "layer_scale1.lambda1"]
        t = F.layer_norm(x, [WIDTH], *self.layer(name + "norm2"), eps=1e-6)
        t = F.linear(F.gelu(F.linear(t, *self.layer(name + "mlp.fc1"))), *self.layer(name + "mlp.fc2"))
        return x + t * self.weights[name + "layer_scale2.lambda1"]

    def __call__(self, image):
        """Takes C x H x W pixels, and returns patches x 1,152 features."""
        image = F.interpolate(image[None], (self.rows * PATCH, self.columns * PATCH), mode="bilinear")[0]
        pixels = (image - MEAN[:, None, None]) / DEVIATION[:, None, None]
        x = F.conv2d(pixels, *self.layer("embeddings.patch_embeddings.projection"), stride=PATCH).flatten(1).T
        x, taps = torch.cat([self.weights["embeddings.cls_token"][0], x]) + self.positions, []
        for index in range(TAPS[-1]):
            x = self.block(x, f"encoder.layer.{index}.")
            if index + 1 in TAPS:
                taps.append(F.layer_norm(x[1:], [WIDTH], eps=1e-6))
        return torch.cat(taps, 1)


goldens = []
for shape in (3, 224, 224), (1, 252, 196), (1, 40, 24):
    c, y, x = torch.meshgrid(*map(torch.arange, shape), indexing="ij")
    features = Backbone(sys.argv[1], shape[2], shape[1])(((x * y // 7 + 3 * x + 80 * c) % 256).float()).flatten()
    goldens.append({"shape": shape, "count": len(features), "features": [round(each, 5) for each in features[::499].tolist()]})
print(json.dumps(goldens))
