# SPDX-License-Identifier: GPL-3.0-or-later
"""Writes images of mixed sizes and formats, in one folder per class: make_images.py FOLDER COUNT SEED LOWEST_CONTRAST

A good image is plain, and a defect has a bright or a dark spot in the middle. The contrast of the spot lies between
LOWEST_CONTRAST and 1, so a low value yields images on which a model is undecided. Files with 16 bits use only 12.
"""
import pathlib
import struct
import sys
import zlib

import numpy as np
from PIL import Image

folder, count, seed, lowest_contrast = pathlib.Path(sys.argv[1]), int(sys.argv[2]), int(sys.argv[3]), float(sys.argv[4])
random = np.random.default_rng(seed)
CLASSES = {"good": 0, "明るい点": 80, "dark, 'deep'": -80}


def draw(spot, height, width):
    """The slopes and the tint make a wrong orientation or channel order change the model's answer."""
    y, x = np.meshgrid(np.linspace(-1, 1, height), np.linspace(-1, 1, width), indexing="ij")
    gray = 128 + spot * random.uniform(lowest_contrast, 1) * np.exp(-3 * ((x - 0.2) ** 2 + (y + 0.1) ** 2))
    gray += 25 * x + 15 * y + random.normal(0, 10, x.shape)
    return np.clip(gray[..., None] + [20, 0, -30] + random.normal(0, 3, 3), 0, 255).astype(np.uint8)


def turned(image, path):
    """Stores the image in one of the seven other orientations, with the EXIF tag that undoes it."""
    orientation = int(random.integers(2, 9))
    names = "FLIP_LEFT_RIGHT ROTATE_180 FLIP_TOP_BOTTOM TRANSPOSE ROTATE_90 TRANSVERSE ROTATE_270".split()
    exif = Image.Exif()
    exif[0x0112] = orientation
    image.transpose(Image.Transpose[names[orientation - 2]]).save(path, exif=exif)


def translucent(image, path):
    image.putalpha(Image.fromarray(random.integers(220, 256, image.size[::-1], np.uint8)))
    image.save(path)


def keyed(image, path):
    image.quantize(32).save(path, transparency=5)


def deep(image):
    values = np.asarray(image).astype(np.uint16)
    return 16 * values + random.integers(100, 116, values.shape, np.uint16)


def deep_gray(image, path):
    Image.fromarray(deep(image.convert("L"))).save(path)


def measured(kind):
    return lambda image, path: Image.fromarray(deep(image.convert("L")).astype(kind)).save(path)


def deep_color(image, path):
    """Pillow cannot write 16-bit color."""
    header = struct.pack(">IIBBBBB", *image.size, 16, 2, 0, 0, 0)
    rows = zlib.compress(b"".join(b"\0" + row.astype(">u2").tobytes() for row in deep(image)))
    path.write_bytes(b"\x89PNG\r\n\x1a\n" + b"".join(
        struct.pack(">I", len(data)) + kind + data + struct.pack(">I", zlib.crc32(kind + data))
        for kind, data in ((b"IHDR", header), (b"IDAT", rows), (b"IEND", b""))))


def plain(mode):
    return lambda image, path: image.convert(mode).save(path)


WRITERS = [
    *((f"rgb.{ending}", plain("RGB")) for ending in ("png", "jpg", "bmp", "ppm", "tif", "webp")),
    *((f"gray.{ending}", plain("L")) for ending in ("png", "jpg", "bmp", "pgm", "tif")),
    *((f"gray16.{ending}", deep_gray) for ending in ("png", "pgm", "tif")),
    ("rgb16.png", deep_color), ("palette.png", plain("P")), ("keyed.png", keyed), ("alpha.png", translucent),
    ("turned.jpg", turned), ("turned.tif", turned), ("cmyk.jpg", plain("CMYK")),
    ("turned-gray.tif", lambda image, path: turned(image.convert("L"), path)),
    ("turned.png", turned), ("turned.webp", turned), ("float.tif", measured(np.float32)), ("int32.tif", measured(np.int32)),
]

for i in range(count):
    name = list(CLASSES)[i % len(CLASSES)]
    ending, write = WRITERS[i % len(WRITERS)]
    height, width = np.exp(random.uniform(np.log(9), np.log(150), 2)).astype(int)
    (folder / name).mkdir(parents=True, exist_ok=True)
    write(Image.fromarray(draw(CLASSES[name], height, width)), folder / name / f"{i}-{ending}")

# The extremes: a single row, a single column, and a photograph that is reduced while it is decoded.
for name, size in (("row.png", (40, 1)), ("column.png", (1, 40)), ("large.jpg", (2403, 1801))):
    Image.fromarray(draw(0, 60, 80)).resize(size).save(folder / "good" / name)
