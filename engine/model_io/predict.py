# SPDX-License-Identifier: GPL-3.0-or-later
"""Classifies images or table rows with a model from Gossip Lab, as `gossiplab-cli predict --csv` does.

    pip install numpy pillow onnxruntime
    python model.onnx.py FILE_OR_FOLDER... > answers.csv

Keep NAME.onnx, its description NAME.onnx.json (format gossiplab-model) and this script NAME.onnx.py together.
Gossip Lab replaces all three whenever it writes the model, so make your changes in a copy and give that --model.
"""
import argparse
import contextlib
import csv
import io
import json
import pathlib
import re
import sys
import unicodedata

import numpy as np
import onnxruntime
from PIL import Image, ImageOps

IMAGE_FORMATS = ["JPEG", "PNG", "BMP", "PPM", "TIFF", "WEBP"]
IMAGE_ENDINGS = ".jpg .jpeg .jpe .jfif .png .bmp .dib .pgm .ppm .pbm .pnm .tif .tiff .webp".split()
TABLE_ENDINGS = ".csv .tsv .tab".split()


def open_image(path):
    # Given a file name, Pillow maps some files into memory, which scrambles rotated gray TIFF images.
    try:
        return Image.open(io.BytesIO(pathlib.Path(path).read_bytes()), formats=IMAGE_FORMATS)
    except Image.UnidentifiedImageError:
        raise ValueError(f"not an image in one of the formats {', '.join(IMAGE_FORMATS)}") from None


def upright(image):
    return ImageOps.exif_transpose(image) if image.format in ("JPEG", "MPO", "TIFF") else image


def raw_mode(tile):
    return tile[3] if isinstance(tile[3], str) else str(tile[3][0])


def low_bytes(path):
    """Pillow keeps only the high byte of 16-bit color. Decoding in the other byte order yields the low byte."""
    with open_image(path) as image:
        for i, tile in enumerate(image.tile):
            mode = raw_mode(tile)[:-1] + ("L" if raw_mode(tile).endswith("B") else "B")
            image.tile[i] = tile._replace(args=mode if isinstance(tile.args, str) else (mode, *tile.args[1:]))
        return np.asarray(upright(image).convert("RGBA"))


def decode(path):
    """Returns the upright image over a white background as H x W x RGB, and the value of white: 255 or 65535."""
    with open_image(path) as image:
        if image.mode.startswith("I"):  # 16-bit gray.
            return np.dstack([np.asarray(upright(image))] * 3), 65535
        if image.mode == "F" or any(tile[0] == "ppm" and tile[3][1] > 255 for tile in image.tile):
            raise ValueError("this pixel format is not supported; save the image as PNG")
        white = 65535 if any(re.search(";16[BLN]$", raw_mode(tile)) for tile in image.tile) else 255
        # Large JPEG images are reduced to about four megapixels while they are decoded.
        by = next((by for by in (1, 2, 4) if image.width * image.height // by**2 <= 4 << 20), 8)
        image.draft(None, (max(1, image.width // by), max(1, image.height // by)))
        pixels = np.asarray(upright(image).convert("RGBA")).astype(np.uint32)
    if white == 65535:
        pixels = 256 * pixels + low_bytes(path)
    color, alpha = pixels[..., :3], pixels[..., 3:]
    return (color * alpha + white * (white - alpha) + white // 2) // white, white


def resampling(size, used, target):
    """Returns the target x size matrix that scales the middle `used` of `size` pixels to `target` pixels."""
    step = used / target
    start = (size - used) // 2 + step * np.arange(target)[:, None]
    pixel = np.arange(size)
    if step < 1:  # Enlarging interpolates linearly between pixel centers.
        return np.maximum(0, 1 - abs(pixel - np.clip(start + 0.5 * step - 0.5, 0, size - 1)))
    covered = np.maximum(0, np.minimum(start + step, pixel + 1) - np.maximum(start, pixel))  # Shrinking averages areas.
    return covered / covered.sum(axis=1, keepdims=True)


def image_samples(path, settings):
    """Yields the model's input for an image file: C x H x W values from 0 to 255."""
    pixels, white = decode(path)
    size, target = np.array(pixels.shape[:2]), np.array([settings["height"], settings["width"]])
    used, inner = size, target
    if settings["fit"] == "cut":
        used = np.minimum(size, min(size / target) * target)
    elif settings["fit"] == "pad":
        inner = np.clip((min(target / size) * size + 0.5).astype(int), 1, target)
    rows, columns = map(resampling, size, used, inner)
    scaled = np.array([rows @ pixels[..., channel] @ columns.T + 0.5 for channel in range(3)]).astype(np.int64)

    border = np.ones(inner, bool)
    border[1:-1, 1:-1] = False
    sample = np.empty((3, *target), np.int64)
    sample[:] = (scaled[:, border].mean(axis=1) + 0.5).astype(np.int64)[:, None, None]
    top, left = (target - inner) // 2
    sample[:, top:top + inner[0], left:left + inner[1]] = scaled

    if settings["color"] == "gray":
        sample = (299 * sample[:1] + 587 * sample[1:2] + 114 * sample[2:] + 500) // 1000
    if white == 65535:
        low, high = settings["range_16_bit"]
        sample = (255 * (np.clip(sample, low, high) - low) + (high - low) // 2) // (high - low)
    yield "", sample


def number_in(cell, decimal):
    text = unicodedata.normalize("NFKC", cell).replace("\u2212", "-").rstrip("% ")
    if decimal == ",":
        text = text.translate(str.maketrans(",.", ".,"))
    is_number = re.fullmatch(r"[-+]?(([1-9]\d{0,2}(,\d{3})+|\d+)(\.\d*)?|\.\d+)([eE][-+]?\d+)?", text)
    return float(text.replace(",", "")) if is_number else None


def encode(cell, column, decimal):
    """Returns the model's inputs for one cell: a number, or a one-hot vector for a category."""
    if "categories" in column:
        known = column["categories"]
        index = column["fill"] if not cell else known.index(cell) if cell in known else len(known)
        return [i == index for i in range(len(known) + column["other"])]
    if (number := number_in(cell, decimal)) is not None:
        return [number]
    if number_in(cell, "." if decimal == "," else ",") is not None:
        raise ValueError(f"{column['name']}: {cell!r} does not use the decimal mark {decimal!r} of the training table")
    if cell:
        print(f"{column['name']}: {cell!r} is not a number and counts as empty", file=sys.stderr)
    return [column["fill"]]


def read_text(path, settings):
    """If the encoding is "auto", picks the one in which the most names of columns and categories appear."""
    data = pathlib.Path(path).read_bytes()
    if settings["encoding"] != "auto":
        return data.decode(settings["encoding"])
    texts = []
    for encoding in ("utf-16-le", "utf-16-be") if b"\0" in data else ("utf-8", "cp932", "cp1252"):
        with contextlib.suppress(UnicodeError):
            texts.append(data.decode(encoding))
    words = ["\n", *(word for column in settings["columns"] for word in (column["name"], *column.get("categories", [])))]
    return max(texts, key=lambda text: sum(word in text for word in words))


def read_cells(text, separator, settings):
    """Returns the row number and the cells of the model's columns for each row. Raises KeyError if a column is missing."""
    if separator == " ":  # It stands for any run of blanks.
        text = "\n".join(" ".join(line.split()) for line in text.splitlines())
    lines = csv.reader(io.StringIO(text.lstrip("\ufeff"), newline=""), delimiter=separator)
    rows = [(number, [cell.strip() for cell in cells]) for number, cells in enumerate(lines, 1)]
    rows = [(number, cells) for number, cells in rows if any(cells)]
    columns = settings["columns"]
    positions = [column["position"] for column in columns]
    width = max((len(cells) for _, cells in rows), default=0)
    if settings["header"] and rows:
        names = [re.sub("[ \t\r\n]+", " ", name) or f"column {i}" for i, name in enumerate(rows.pop(0)[1], 1)]
        positions = [names.index(column["name"]) if column["name"] in names else None for column in columns]
    for column, position in zip(columns, positions):
        if position is None or position >= width:
            raise KeyError(column["name"])
    return [(number, [cells[position] if position < len(cells) else "" for position in positions]) for number, cells in rows]


def detect_decimal(rows, separator):
    """Decides by the unambiguous numbers, such as 12,5 but not 1,234."""
    kinds = [(number_in(cell, ".") is not None, number_in(cell, ",") is not None, "," in cell) for _, cells in rows for cell in cells]
    points, commas = (sum(kind[:2] == only for kind in kinds) for only in ((True, False), (False, True)))
    return "," if commas > points or (commas + points == 0 and any(map(all, kinds)) and separator != ",") else "."


def table_samples(path, settings):
    """Returns the row number and the model's input for each row of a CSV file in the format of the training table."""
    text, columns = read_text(path, settings), settings["columns"]
    separators = "\t;|," if settings["separator"] == "auto" else settings["separator"]
    separator = max(separators, key=lambda each: sum(each in line for line in text.splitlines()))
    try:
        rows = read_cells(text, separator, settings)
    except KeyError as missing:
        raise ValueError(f"the column {missing} is missing; the file must have the encoding "
                         f"{settings['encoding']} and the separator {settings['separator']!r} of the training table") from None
    decimal = detect_decimal(rows, separator) if settings["decimal"] == "auto" else settings["decimal"]
    samples = []  # All rows are encoded first, so that a file in the wrong format gets no answers at all.
    for number, cells in rows:
        samples.append((number, np.concatenate([encode(*each, decimal) for each in zip(cells, columns)])))
    return samples


class Classifier:
    def __init__(self, model):
        self.description = json.loads(pathlib.Path(f"{model}.json").read_text(encoding="utf-8"))
        self.session = onnxruntime.InferenceSession(str(model), providers=["CPUExecutionProvider"])
        if self.session.get_modelmeta().custom_metadata_map.get("checksum") != self.description["model_checksum"]:
            sys.exit(f"{model}.json describes another model; export the model again")
        if not self.description["preprocessing"]:
            sys.exit(f"{model}.json does not say how files become the model's input")
        self.is_table = self.description["preprocessing"]["kind"] == "table"
        self.classes = self.description["class_names"]
        self.good_class = self.description["good_class"]
        self.threshold = self.description["threshold"]

    def classify(self, path):
        """Yields the row number, the probability of each class and the verdict for each sample in a file."""
        samples = table_samples if self.is_table else image_samples
        for row, sample in samples(path, self.description["preprocessing"]):
            batch = {self.description["input"]["name"]: sample[None].astype(np.float32)}
            probabilities = self.session.run(["probabilities"], batch)[0][0]
            yield row, probabilities, self.verdict(probabilities)

    def verdict(self, probabilities):
        """A sample is NG if the defect classes together reach the threshold, even if the good class is likeliest."""
        if self.good_class is None:
            return ""
        defect_score = sum(float(p) for name, p in zip(self.classes, probabilities) if name != self.good_class)
        return "OK" if defect_score < self.threshold else "NG"


class SpreadsheetWriter:
    """Writes CSV in which no name can run as a formula, by putting an apostrophe before it."""

    def __init__(self, file):
        self.writer = csv.writer(file, lineterminator="\n")

    def writerow(self, cells):
        self.writer.writerow(self.guarded(str(cell)) for cell in cells)

    @staticmethod
    def guarded(text):
        is_number = re.fullmatch(r"-([0-9]+\.?[0-9]*|\.[0-9]+)([eE][-+]?[0-9]+)?", text)
        is_formula = re.match("[' \n\xa0\u3000]*[-=+@\t\r\uff1d\uff0b\uff0d\uff20]", text)
        return "'" + text if is_formula and not is_number else text


def files_in(paths, endings):
    for path in paths:
        if path.is_dir():
            yield from sorted(file for file in path.rglob("[!.]*") if file.suffix.lower() in endings)
        else:
            yield path


def threshold(text):
    """Reads "35%" or "0.35" as 0.35."""
    return float(text[:-1]) / 100 if text.endswith("%") else float(text)


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("files", nargs="+", type=pathlib.Path, help="images or CSV tables, or folders of them")
    parser.add_argument("--model", default=pathlib.Path(__file__).with_suffix(""), help="default: %(default)s")
    parser.add_argument("--threshold", type=threshold, help="the defect score from which a sample is NG: 35%% or 0.35")
    arguments = parser.parse_args()
    model = Classifier(arguments.model)
    if arguments.threshold is not None:
        if model.good_class is None or not 0 <= arguments.threshold <= 1:
            parser.error("--threshold needs a value from 0% to 100% (0 to 1) and a model with a good class")
        model.threshold = arguments.threshold
    files = list(files_in(arguments.files, TABLE_ENDINGS if model.is_table else IMAGE_ENDINGS))
    if not files:
        parser.error("there are no files for this model")

    sys.stdout.reconfigure(encoding="utf-8", errors="surrogateescape")
    output = SpreadsheetWriter(sys.stdout)
    output.writerow(["file", "row", "class", "probability", "verdict", "error", *(f"p({c})" for c in model.classes)])
    exit_code = 0
    for file in files:
        try:
            for row, probabilities, verdict in model.classify(file):
                best = probabilities.argmax()
                output.writerow([file, row, model.classes[best], probabilities[best], verdict, "", *probabilities])
        except Exception as error:  # Decoders raise many types of error, and one bad file must not stop the others.
            print(f"{file}: {error}", file=sys.stderr)
            output.writerow([file, "", "", "", "", error, *[""] * len(model.classes)])
            exit_code = 1
    return exit_code


if __name__ == "__main__":
    sys.exit(main())
