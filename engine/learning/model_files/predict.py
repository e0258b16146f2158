# SPDX-License-Identifier: GPL-3.0-or-later
"""Classifies images or table rows with a model from Gossip Lab, as `gossiplab-cli predict --csv` does.

    pip install numpy pillow onnxruntime
    python model.onnx.py FILE_OR_FOLDER... > answers.csv

Keep NAME.onnx, its description NAME.onnx.json (format gossiplab-model) and this script NAME.onnx.py together.
Gossip Lab replaces all three whenever it writes the model, so make your changes in a copy and give that --model.
"""
import argparse
import csv
import io
import json
import pathlib
import re
import sys

import numpy as np
import onnxruntime
from PIL import Image, ImageOps

IMAGE_FORMATS = ["JPEG", "PNG", "BMP", "PPM", "TIFF", "WEBP"]
IMAGE_ENDINGS = ".jpg .jpeg .jpe .jfif .png .bmp .dib .pgm .ppm .pbm .pnm .tif .tiff .webp".split()
# These cannot be read, and are reported so that no part passes unseen.
IMAGE_ENDINGS += """.gif .heic .heif .hif .avif .jp2 .j2k .jxl .dng .cr2 .cr3 .nef .arw .tga .orf .rw2 .raf .raw .jpf .jpx
    .j2c .jxr .jls .dcm .dicom .psd .exr .fits .pfm .pam .qoi .btf .apng""".split()
# TIFF tags.
SUBFILE_TYPE, BITS, COMPRESSION, PHOTOMETRIC, PLANAR, EXTRA_SAMPLES, SAMPLE_FORMAT = 254, 258, 259, 262, 284, 338, 339
TABLE_ENDINGS = ".csv .tsv .xlsx .xlsm".split()


def open_image(path):
    # Given a file name, Pillow maps some files into memory, which scrambles rotated gray TIFF images.
    try:
        return Image.open(io.BytesIO(pathlib.Path(path).read_bytes()), formats=IMAGE_FORMATS)
    except Image.UnidentifiedImageError:
        raise ValueError(f"not an image in one of the formats {', '.join(IMAGE_FORMATS)}") from None


def raw_mode(tile):
    return tile[3] if isinstance(tile[3], str) else str(tile[3][0])


def low_bytes(path):
    """Pillow keeps only the high byte of 16-bit color. Decoding in the other byte order yields the low byte."""
    with open_image(path) as image:
        for i, tile in enumerate(image.tile):
            mode = raw_mode(tile)[:-1] + ("L" if raw_mode(tile).endswith("B") else "B")
            image.tile[i] = tile._replace(args=mode if isinstance(tile.args, str) else (mode, *tile.args[1:]))
        return np.asarray(ImageOps.exif_transpose(image).convert("RGBA"))


def measured_values(image):
    """Returns gray values of more than 8 bits. Pixels without a value get the image's lowest or highest one."""
    tags = getattr(image, "tag_v2", {})
    values = np.asarray(ImageOps.exif_transpose(image))
    if image.mode == "I" and tags.get(BITS) == (32,) and tags.get(SAMPLE_FORMAT, (1,)) == (1,):
        values = values.view(np.uint32)
    is_valid = abs(values.astype(float)) <= 1e15
    if not is_valid.any():
        raise ValueError("no pixel has a value")
    return np.where(is_valid, values, np.where(values > 0, values[is_valid].max(), values[is_valid].min()))


def check_tiff(image):
    """Refuses the TIFF files that Pillow would read differently."""
    tags = image.tag_v2
    is_deep, is_gray = max(tags.get(BITS, (1,))) > 8, image.mode[0] in "IF"
    if (tags.get(SUBFILE_TYPE, 0) & 1 or (not is_gray and tags.get(SAMPLE_FORMAT, (1,))[0] != 1)
            or (is_deep and (tags.get(PHOTOMETRIC) == 0 or tags.get(EXTRA_SAMPLES) == (1,) or (not is_gray and tags.get(PLANAR) == 2)))
            or (is_gray and tags.prefix == b"MM" and tags.get(COMPRESSION, 1) != 1 and image.mode in "IF")):
        raise ValueError("this kind of TIFF is not supported; use gossiplab-cli predict")


def decode(path):
    """Returns the upright image over a white background as H x W x RGB, and the value of white: 255 or 65535.

    It is None for signed, 32-bit and floating-point values.
    """
    with open_image(path) as image:
        if image.format == "TIFF":
            check_tiff(image)
        if image.mode[0] in "IF":
            is_16_bit = image.format != "TIFF" or image.mode.startswith("I;16")
            return np.dstack([measured_values(image)] * 3), 65535 if is_16_bit else None
        if any(tile[0] == "ppm" and tile[3][1] > 255 for tile in image.tile):
            raise ValueError("this pixel format is not supported; save the image as PNG")
        white = 65535 if any(re.search(";16[BLN]$", raw_mode(tile)) for tile in image.tile) else 255
        # Large JPEG images are reduced to about four megapixels while they are decoded.
        by = next((by for by in (1, 2, 4) if image.width * image.height // by**2 <= 4 << 20), 8)
        image.draft(None, (max(1, image.width // by), max(1, image.height // by)))
        pixels = np.asarray(ImageOps.exif_transpose(image).convert("RGBA")).astype(np.uint32)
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
    rounded = (lambda values: np.floor(values + 0.5)) if white else (lambda values: values)
    scaled = rounded(np.array([rows @ pixels[..., channel] @ columns.T for channel in range(3)]))

    border = np.ones(inner, bool)
    border[1:-1, 1:-1] = False
    sample = np.empty((3, *target))
    sample[:] = rounded(scaled[:, border].mean(axis=1))[:, None, None]
    top, left = (target - inner) // 2
    sample[:, top:top + inner[0], left:left + inner[1]] = scaled

    if settings["color"] == "gray":
        sample = rounded((299 * sample[:1] + 587 * sample[1:2] + 114 * sample[2:]) / 1000)
    if white != 255:
        low, high = settings["range_16_bit"]
        sample = np.floor(255 * (np.clip(sample, low, high) - low) / (high - low) + 0.5)
    usual, is_blank = settings["brightness"], sample.max() < 16 or sample.min() >= 240
    is_far = abs(sample.mean() - usual["mean"]) > (1 if is_blank else 6) * usual["deviation"]
    if is_far:
        yield "", sample, "The image is far darker or brighter than the training images; check the lighting"
    elif np.sqrt(sample.var(axis=(1, 2)).mean()) <= settings["least_contrast"] / 2:
        yield "", sample, "The image is blank: it has far less contrast than the training images; check the camera"
    else:
        yield "", sample, ""


def with_heat_map(sample, heat):
    """Tints the patches whose odds of a defect are above the mean, and the hottest one most."""
    mean = heat.max() + np.log(np.exp(heat - heat.max()).mean())
    tint = 0.7 * np.maximum(heat - mean, 0) / max(heat.max() - mean, 1e-9)
    rows, columns = map(resampling, heat.shape, heat.shape, sample.shape[1:])
    tinted = sample + rows @ tint @ columns.T * (np.reshape([255, 120, 0], (3, 1, 1)) - sample)
    return Image.fromarray(tinted.round().astype(np.uint8).transpose(1, 2, 0))


class RowError(ValueError):
    """A row that must get no verdict."""


MISSING = {"", "na", "n/a", "#n/a", "nan", "null", "-", "?"}
ERROR_CODES = {999, 999.9, 999.99, 9999, 9999.9, 99999, 999999, 32767, 32768, 65535}


def plain_number(cell, decimal):
    """Returns None for anything but a plain number, and from 1e30, which instruments write for an overload."""
    if not re.fullmatch(rf"[-+]?(\d+[{decimal}]?\d*|[{decimal}]\d+)([eE][-+]?\d+)?", cell, re.ASCII):
        return None
    number = float(cell.replace(",", "."))
    return number if abs(number) < 1e30 else None


def encode(cell, column, decimal):
    """Returns the model's inputs for one cell, a number or a one-hot vector, and a warning, which is usually empty."""
    about, missing = f'"{column["name"]}" is "{cell}"', f'"{column["name"]}" is missing, so a typical value was used'
    if "categories" in column:
        known = column["categories"]
        index = column["fill"] if not cell else known.index(cell) if cell in known else len(known)
        inputs = [i == index for i in range(len(known) + column["other"])]
        return inputs, missing if not cell else "" if any(inputs) else f"{about}, which did not occur in training"
    if cell.lower() in MISSING:
        return [column["fill"] - column["offset"]], missing
    if (number := plain_number(cell, decimal)) is None:
        raise RowError(f"{about}, which is not a plain number or is an overload code")
    is_far = abs(number - column["mean"]) > 6 * column["deviation"]
    if is_far and abs(number) in ERROR_CODES:
        raise RowError(f"{about}, which is an overload or error code")
    return [number - column["offset"]], f"{about}, which is far outside the training range" if is_far else ""


def read_text(path):
    data = pathlib.Path(path).read_bytes()
    if b"\0" in data:
        raise ValueError("this is not text in UTF-8 or CP932; save the table as CSV, or use gossiplab-cli predict")
    try:
        return data.decode("utf-8").lstrip("\ufeff")
    except UnicodeError:
        return data.decode("cp932")


def read_table(text, header_row):
    """Returns the separator, the names of the columns, and the number and the cells of each row that is not empty."""
    header = next(filter(None, re.split("\r\n|\r|\n", re.sub('"[^"]*"', " ", text))[header_row - 1:]), "")
    separator = max("\t;,", key=header.count) if re.search("[\t;]", header) else ","
    lines = csv.reader(io.StringIO(text, newline=""), delimiter=separator, skipinitialspace=True, strict=True)
    rows = [(number, [re.sub("[\t\n]", " ", cell.strip().replace("\r", "")) for cell in cells])
            for number, cells in enumerate(lines, 1) if number >= header_row and "".join(cells).strip()]
    names = rows.pop(0)[1] if rows else []
    while names and not names[-1] and not any(any(cells[len(names) - 1:]) for _, cells in rows):
        names.pop()  # Spreadsheets leave trailing separators.
    return separator, [name or f"column {i}" for i, name in enumerate(names, 1)], rows


def choose_decimal(cells, separator, trained):
    """Returns the decimal separator that more numbers have, or the trained one if it could separate thousands."""
    commas, points = ([cell for cell in cells if sign in cell and plain_number(cell, sign) is not None] for sign in ",.")
    decimal, fractions = (",", commas) if len(commas) > len(points) else (".", points)
    is_in_doubt = fractions and all(re.fullmatch(r"[-+]?[1-9]\d{0,2}[.,]\d{3}", cell) for cell in fractions)
    return trained if is_in_doubt and (decimal == "," or separator == ";") else decimal


def encode_row(cells, names, columns, decimal):
    """Returns the model's input and the first warning, or None and the reason why the row gets no verdict."""
    if len(cells) < len(names) or any(cells[len(names):]):
        return None, f"it has {len(cells)} cells, but the table has {len(names)} columns"
    try:
        inputs, warnings = zip(*(encode(cells[names.index(column["name"])], column, decimal) for column in columns))
    except RowError as error:
        return None, str(error)
    return np.concatenate(inputs), next(filter(None, warnings), "")


def table_samples(path, settings):
    """Returns the row number and the result of encode_row() for each row of a CSV file."""
    text, columns = read_text(path), settings["columns"]
    separator, names, rows = read_table(text, 1)
    if any(column["name"] not in names for column in columns):
        separator, names, rows = read_table(text, settings["header_row"])
    for name in (column["name"] for column in columns):
        if name not in names:
            raise ValueError(f'the column "{name}" is missing; the model was trained with it')
        if names.count(name) > 1:
            raise ValueError(f'several columns are called "{name}"; rename those that the model should not use')
    if not rows:
        raise ValueError("there are no rows below the names of the columns")
    decimal = choose_decimal([cell for _, cells in rows for cell in cells[:len(names)]], separator, settings["decimal"])
    return [(number, *encode_row(cells, names, columns, decimal)) for number, cells in rows]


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

    def classify(self, path, heat_map_path=None):
        """Yields the row number, the probability of each class, the verdict and a warning for each sample in a file.
        If a sample gets no answer, its probabilities are None and the warning is the reason.
        The heat map is saved if the verdict is NG."""
        samples = table_samples if self.is_table else image_samples
        for row, sample, note in samples(path, self.description["preprocessing"]):
            if sample is None:
                yield row, None, "", note
                continue
            batch = {self.description["input"]["name"]: sample[None].astype(np.float32)}
            probabilities, *heat = (output[0] for output in self.session.run(self.description["outputs"], batch))
            if np.isfinite(probabilities).all():
                if heat_map_path and self.verdict(probabilities, "") == "NG":
                    with_heat_map(sample, heat[0][0]).save(heat_map_path)
                yield row, probabilities, self.verdict(probabilities, note), note
            else:
                yield row, None, "", "the model's output is not a number; its training may have diverged"

    def verdict(self, probabilities, warning):
        """A sample is NG if the defect classes together reach the threshold, even if the good class is likeliest.
        A warning adds a question mark."""
        if self.good_class is None:
            return ""
        if self.threshold is None:  # Only the model of a study has one.
            is_good = self.classes[int(np.argmax(probabilities))] == self.good_class
        else:
            defect_score = sum(float(p) for name, p in zip(self.classes, probabilities) if name != self.good_class)
            is_good = defect_score < self.threshold
        return ("OK" if is_good else "NG") + ("?" if warning else "")

    def class_of(self, probabilities, verdict):
        """Returns the index of the most probable of the classes that agree with the verdict."""
        agrees = [(name == self.good_class) == verdict.startswith("OK") for name in self.classes]
        return np.where(agrees, probabilities, -1).argmax()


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
    parser.add_argument("--site", help="use the threshold of another site than the one that the model was exported for")
    parser.add_argument("--heat-maps", type=pathlib.Path, metavar="FOLDER", help="a new folder for the heat maps of NG images")
    arguments = parser.parse_args()
    model = Classifier(arguments.model)
    if arguments.site not in (None, model.description.get("site")):
        if model.is_table or arguments.site not in model.description.get("site_thresholds", {}):
            parser.error("export the model for that site")
        model.threshold = model.description["site_thresholds"][arguments.site]
    if arguments.heat_maps:
        if "heat_map" not in model.description["outputs"] or any(arguments.heat_maps.glob("*")):
            parser.error("--heat-maps needs a new or empty folder, and a model that was exported with its heat map")
        arguments.heat_maps.mkdir(parents=True, exist_ok=True)
    if arguments.threshold is not None:
        if model.good_class is None or not 0 <= arguments.threshold <= 1:
            parser.error("--threshold needs a value from 0% to 100% (0 to 1) and a model with a good class")
        model.threshold = arguments.threshold
    files = list(files_in(arguments.files, TABLE_ENDINGS if model.is_table else IMAGE_ENDINGS))
    if not files:
        parser.error("there are no files for this model")

    sys.stdout.reconfigure(encoding="utf-8", errors="surrogateescape")
    sys.stdout.write("\ufeff")  # Excel recognizes UTF-8 only by this mark.
    output = SpreadsheetWriter(sys.stdout)
    output.writerow(["file", "row", "class", "probability", "verdict", "error", *(f"p({c})" for c in model.classes), "warning"])
    exit_code = 0
    for number, file in enumerate(files, 1):
        heat_map_path = arguments.heat_maps and arguments.heat_maps / f"{number}-{file.stem}.png"
        try:
            for row, probabilities, verdict, note in model.classify(file, heat_map_path):
                if probabilities is None:
                    print(f"{file}{row and f', row {row}'}: {note}", file=sys.stderr)
                    output.writerow([file, row, "", "", "", note, *[""] * len(model.classes), ""])
                    exit_code = 1
                    continue
                best = model.class_of(probabilities, verdict)
                output.writerow([file, row, model.classes[best], probabilities[best], verdict, "", *probabilities, note])
        except Exception as error:  # Decoders raise many types of error, and one bad file must not stop the others.
            print(f"{file}: {error}", file=sys.stderr)
            output.writerow([file, "", "", "", "", error, *[""] * len(model.classes), ""])
            exit_code = 1
    return exit_code


if __name__ == "__main__":
    sys.exit(main())
