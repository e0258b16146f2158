# SPDX-License-Identifier: GPL-3.0-or-later
"""Writes many variants of image files with tifffile and Pillow: make_image_variants.py FOLDER

NAME.expected holds what the same library reads from NAME, as doubles: the height, the width, the tolerance, and then
the rows of the upright image over white, each as a red, a green and a blue line.
"""
import itertools
import pathlib
import struct
import sys

import imagecodecs
import numpy as np
import tifffile
from PIL import Image, ImageOps

folder = pathlib.Path(sys.argv[1])
random = np.random.default_rng(1)
HEIGHT, WIDTH = 21, 37  # Neither fills its tiles, its strips or its bytes.


def expect(path, pixels, tolerance=0):
    pixels = np.asarray(pixels, float)
    rgb = np.dstack([pixels] * 3) if pixels.ndim == 2 else pixels
    np.concatenate([[*rgb.shape[:2], tolerance], rgb.transpose(0, 2, 1).ravel()]).tofile(f"{path}.expected")


def noise(kind, *channels, bits=None):
    kind, shape = np.dtype(kind), (HEIGHT, WIDTH, *channels)
    if kind.kind == "f":
        return random.normal(0, 100, shape).astype(kind)
    limits = np.iinfo(kind)
    return random.integers(max(limits.min, -2**40), min(2**(bits or 40) - 1, limits.max), shape, kind, endpoint=True)


def with_tifffile(name, values, convert=lambda values: values, tolerance=0, **options):
    path = folder / f"tifffile {name}.tif"
    is_planar = options.get("planarconfig") == "separate"
    options.setdefault("photometric", "rgb" if values.ndim == 3 else "minisblack")
    tifffile.imwrite(path, np.moveaxis(values, -1, 0) if is_planar else values, **options)
    read = tifffile.imread(path)
    expect(path, convert((np.moveaxis(read, 0, -1) if is_planar else read).astype(float)), tolerance)


def over_white(pixels, white):
    opacity = pixels[..., -1:] / white
    return np.floor(pixels[..., :-1] * opacity + white * (1 - opacity) + 0.5).squeeze()


def with_pillow(name, image, tolerance=0, **options):
    path = folder / f"pillow {name}"
    image.save(path, **options)
    with open(path, "rb") as file:
        read = ImageOps.exif_transpose(Image.open(file))
        is_deep = read.mode[0] in "IF"
        expect(path, read if is_deep else over_white(np.asarray(read.convert("RGBA"), float), 255), tolerance)


BLOCKS = {"strips": {"rowsperstrip": 5}, "tiles": {"tile": (16, 16)}, "large-tile": {"tile": (64, 64)}}
COLORS = {"gray": ((), {}), "rgb": ((3,), {}), "planar": ((3,), {"planarconfig": "separate"})}
for kind in "u1 i1 u2 i2 u4 i4 u8 i8 f2 f4 f8".split():
    for blocks, colors, order in itertools.product(BLOCKS, COLORS, "<>"):
        channels, options = COLORS[colors]
        with_tifffile(f"{kind} {blocks} {colors} {'big' if order == '>' else 'little'}-endian", noise(kind, *channels),
                      byteorder=order, bigtiff=blocks == "tiles", **BLOCKS[blocks], **options)
for kind, compression, colors in itertools.product("u1 u2 i2 u4 f4 f8".split(), ("lzw", "zlib", "zstd", "packbits"), COLORS):
    channels, options = COLORS[colors]
    with_tifffile(f"{kind} {compression} {colors}", noise(kind, *channels), compression=compression,
                  predictor=compression != "packbits", **BLOCKS["tiles" if compression == "zlib" else "strips"], **options)
for bits, blocks in itertools.product((2, 4, 10, 12, 14), BLOCKS):
    scale = 255 / (2**bits - 1) if bits < 8 else 1
    with_tifffile(f"{bits} bits {blocks}", noise("u1" if bits < 8 else "u2", bits=bits), lambda values: values * scale,
                  bitspersample=bits, **BLOCKS[blocks])
with_tifffile("1 bit", noise("u1") > 127, lambda values: 255 * values)
with_tifffile("1 bit min-is-white", noise("u1") > 127, lambda values: 255 - 255 * values, photometric="miniswhite")
for kind, white in ("u1", 255), ("u2", 65535):
    with_tifffile(f"{kind} min-is-white", noise(kind), lambda values: white - values, photometric="miniswhite")
    for name, channels, planar in ("minisblack", 2, "contig"), ("rgb", 4, "contig"), ("rgb", 4, "separate"):
        with_tifffile(f"{kind} {name} alpha {planar}", noise(kind, channels), lambda values: over_white(values, white),
                      photometric=name, planarconfig=planar, extrasamples=["unassalpha"])
    with_tifffile(f"{kind} premultiplied", np.sort(noise(kind, 4)), lambda values: values[..., :3] + white - values[..., 3:],
                  extrasamples=["assocalpha"])
    with_tifffile(f"{kind} fourth channel", noise(kind, 4), lambda values: values[..., :3], extrasamples=["unspecified"])
    colormap = random.integers(0, 65536, (3, white + 1), np.uint16)
    with_tifffile(f"{kind} palette", noise(kind), lambda values: colormap.T[values.astype(int)] >> 8,
                  photometric="palette", colormap=colormap)
holes = noise("f4")
holes[3, 4:9] = [np.nan, np.inf, -np.inf, np.nan, np.nan]
lowest, highest = holes[np.isfinite(holes)].min(), holes[np.isfinite(holes)].max()
with_tifffile("holes", holes, lambda values: np.nan_to_num(values, nan=lowest, neginf=lowest, posinf=highest))

y, x = np.mgrid[:HEIGHT, :WIDTH]
smooth = np.dstack([60 + 3 * x, 40 + 4 * y, 200 - x - y]).astype(np.uint8)
for blocks in "strips", "tiles":
    with_tifffile(f"jpeg {blocks}", smooth, tolerance=3, compression="jpeg", tile=(16, 16) if blocks == "tiles" else None)
with tifffile.TiffWriter(folder / "thumbnail first.tif") as writer:
    writer.write(smooth[::4, ::4], subfiletype=1)
    writer.write(smooth)
expect(folder / "thumbnail first.tif", smooth)

rgba = Image.fromarray(noise("u1", 4))
rgb = rgba.convert("RGB")
for ending, modes in ("tif", "1 L LA P RGB RGBA"), ("png", "1 L LA P RGB RGBA"), ("bmp", "1 L P RGB"), ("ppm", "1 L RGB"):
    for mode in modes.split():
        with_pillow(f"{mode}.{ending}", (rgba if "A" in mode else rgb).convert(mode))
for kind, ending in ("u2", "tif"), ("i4", "tif"), ("f4", "tif"), ("u2", "png"), ("u2", "pgm"):
    with_pillow(f"{kind}.{ending}", Image.fromarray(noise(kind)))
for compression in "group3", "group4":
    with_pillow(f"{compression}.tif", rgb.convert("1"), compression=compression)
with_pillow("jpeg.tif", Image.fromarray(smooth), 3, compression="jpeg")
with_pillow("ycbcr.tif", rgb.convert("YCbCr"), 1, compression="tiff_lzw")
with_pillow("keyed.png", rgb.quantize(16), transparency=5, bits=4)
with_pillow("alpha.webp", rgba, lossless=True)
for orientation in range(1, 9):
    exif = Image.Exif()
    exif[0x0112] = orientation
    for ending in "tif", "png", "webp":
        with_pillow(f"orientation {orientation}.{ending}", rgb, exif=exif, lossless=True)
    with_pillow(f"orientation {orientation}.jpg", Image.fromarray(smooth), 3, exif=exif)
    with_pillow(f"orientation {orientation} cmyk.tif", rgb.convert("CMYK"), 1, exif=exif)

# Pillow writes none of these.
for channels in 2, 3, 4:
    path, values = folder / f"16 bits, {channels} channels.png", noise("u2", channels)
    path.write_bytes(imagecodecs.png_encode(values))
    expect(path, values if channels == 3 else over_white(values.astype(float), 65535))
path, values = folder / "text.pgm", noise("u2")
path.write_text(f"P2 {WIDTH} {HEIGHT} 65535\n" + " ".join(map(str, values.ravel())))
expect(path, Image.open(path))
for mode in "1", "L", "RGB":
    path = folder / f"top-down {mode}.bmp"
    rgb.convert(mode).save(path)
    path.write_bytes(path.read_bytes()[:22] + struct.pack("<i", -HEIGHT) + path.read_bytes()[26:])
    expect(path, Image.open(path).convert("RGB"))
