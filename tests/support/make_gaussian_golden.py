# SPDX-License-Identifier: GPL-3.0-or-later
"""Prints data/gaussian_golden.json: the heat maps of a study's Gaussians in PyTorch, by eigendecomposition."""
import json
import math

import torch

SITES, IMAGES, PATCHES, BLOCKS, WIDTH, FOLD = 2, 15, 6, 3, 384, 1


def features(site, image):
    """The same as in test_gaussians.cpp. Every fourth image is defective, and its fold is its number modulo 5."""
    patch, i = torch.meshgrid(torch.arange(PATCHES), torch.arange(BLOCKS * WIDTH), indexing="ij")
    n = (site * IMAGES + image) * PATCHES + patch
    return ((n * n * 7 + n * i * 13 + i * i) % 1009 * (1 + image % 3) + (n * n % 89 - 44) * (i % 31 + site) + i % 7 * 900).double() / 1600


def by_block(patches):
    return patches.view(-1, BLOCKS, WIDTH).transpose(0, 1)


def good_without(site, folds):
    return [features(site, image) for image in range(IMAGES) if image % 4 != 3 and image % 5 not in folds]


def covariance_of(goods):
    """Each site's patches scatter around its own mean."""
    centered = torch.cat([by_block(torch.cat(good) - torch.cat(good).mean(0)) for good in goods], 1)
    return centered.mT @ centered / centered.shape[1]


def log_distances(image, others):
    """Judges an image of site 1 without its own fold. The other sites' terms lack only the tested fold."""
    good = good_without(1, {FOLD, image % 5})
    variances, axes = torch.linalg.eigh(covariance_of([good, *others]))
    whitening = axes * (variances + 0.3 * variances.mean(1, keepdim=True)).rsqrt()[:, None]
    return (by_block(features(1, image) - torch.cat(good).mean(0)) @ whitening).square().sum((0, 2)).log()


def heat_maps(others):
    maps = torch.stack([log_distances(image, others) for image in range(IMAGES) if image % 4 != 3 and image % 5 != FOLD])
    gain = 1 / maps.amax(1).std(correction=0).clamp(min=0.01)
    offset = -1 - ((gain * maps).logsumexp(1) - math.log(PATCHES)).mean()
    tested, trained = ((gain * log_distances(image, others) + offset).round(decimals=4).tolist() for image in (FOLD, 0))
    diagonal = covariance_of([good_without(1, {FOLD}), *others]).diagonal(dim1=1, dim2=2).flatten()
    return {"heat": tested, "held_out": trained, "deviation": (diagonal + diagonal.mean() / 4).sqrt()[::100].round(decimals=6).tolist()}


print(json.dumps({"local": heat_maps([]), "gossip": heat_maps([good_without(0, {FOLD})])}))
