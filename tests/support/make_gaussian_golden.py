# SPDX-License-Identifier: GPL-3.0-or-later
"""Prints data/gaussian_golden.json: the heat maps of a study's Gaussians in PyTorch, by eigendecomposition."""
import json
import math

import torch

SITES, IMAGES, PATCHES, BLOCKS, WIDTH, FOLD = 2, 15, 12, 3, 384, 1


def features(site, image):
    """The same as in test_gaussians.cpp. Every fourth image is defective, and its fold is its number modulo 5."""
    patch, i = torch.meshgrid(torch.arange(PATCHES), torch.arange(BLOCKS * WIDTH), indexing="ij")
    n = (site * IMAGES + image) * PATCHES + patch
    return ((n * n * 7 + n * i * 13 + i * i) % 1009 * (1 + image % 3) + (n * n % 89 - 44) * (i % 31 + site) + i % 7 * 900).double() / 1600


def by_block(patches):
    return patches.view(-1, BLOCKS, WIDTH).transpose(0, 1)


def heat_maps(good, covariance, tested):
    mean, (variances, axes) = torch.cat(good).mean(0), torch.linalg.eigh(covariance)
    whitening = axes * (variances + 0.3 * variances.mean(1, keepdim=True)).rsqrt()[:, None]
    maps = torch.stack([(by_block(each - mean) @ whitening).square().sum((0, 2)).log() for each in [*good, tested]])
    maps = maps / maps[:-1].amax(1).std(correction=0).clamp(min=0.01)
    diagonal = covariance.diagonal(dim1=1, dim2=2).flatten()
    heat = maps[-1] - 1 - (maps[:-1].logsumexp(1) - math.log(PATCHES)).mean()
    return {"heat": heat.round(decimals=4).tolist(), "deviation": (diagonal + diagonal.mean() / 4).sqrt()[::100].round(decimals=6).tolist()}


goods = [[features(site, image) for image in range(IMAGES) if image % 4 != 3 and image % 5 != FOLD] for site in range(SITES)]
sums = [sum(x.mT @ x / PATCHES for x in (by_block(each - torch.cat(good).mean(0)) for each in good)) for good in goods]
print(json.dumps({"local": heat_maps(goods[1], sums[1] / len(goods[1]), features(1, FOLD)),
                  "gossip": heat_maps(goods[1], sum(sums) / sum(map(len, goods)), features(1, FOLD))}))
