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
# TIFF tags.
SUBFILE_TYPE, BITS, COMPRESSION, PHOTOMETRIC, PLANAR, EXTRA_SAMPLES, SAMPLE_FORMAT = 254, 258, 259, 262, 284, 338, 339
TABLE_ENDINGS = ".csv .tsv .tab .txt .dat .log .xlsx .xlsm".split()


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
    elif (sample == sample[:, :1, :1]).all():
        yield "", sample, "The image is blank: all its pixels are the same; check the camera"
    else:
        yield "", sample, ""


class RowError(ValueError):
    """A row that must get no verdict."""


MISSING = {"", "NA", "N/A", "n/a", "NaN", "nan", "NULL", "null", "None", "-", "--", "?", "—", "―", "ー"}
MEASUREMENT = (r"(?P<limit>[<>]=?|[≤≥≦≧])?\s*(?P<open>\()?\s*(?P<before>[¥\\$€£φΦØ])?\s*(?P<sign>[-+−–‐▲△])?\s*"
               r"(?P<after>[¥\\$€£φΦØ])?\s*(?P<number>([1-9]\d{0,2}(?P<mark>[, '’])\d{3}((?P=mark)\d{3})*|\d+)(\.\d*)?|\.\d+)"
               r"(?P<exponent>[eE][-+]?\d+|[dD][-+]\d+)?\s*(?P<unit>-|([A-Za-z%/$]|[^\0-\x7f]){0,8}?((?<=[ms])[23])?)"
               r"\s*(?(open)\))\s*(?P<bound>以上|以下|未満|超)?")
REGISTER_ENDS = "32767 32768 65535 8388607 16777215 2147483647 2147483648 4294967295".split()


def unwrapped(cell):
    """Removes padding, full-width forms, and Excel's ="12" and '12."""
    text = unicodedata.normalize("NFKC", cell).strip()
    return re.sub("^'", "", re.sub('^="(.*)"$', r"\1", text).strip()).strip()


def measurement_in(cell, decimal):
    """Returns a cell's number, its unit and whether it is a limit such as >64; or None if it holds no number."""
    text = unwrapped(cell)
    parts = re.fullmatch(MEASUREMENT, text.translate(str.maketrans(",.", ".,")) if decimal == "," else text) if len(text) <= 100 else None
    if not parts:
        return None
    exponent = (parts["exponent"] or "").lower()
    if exponent.startswith("d") and "." not in parts["number"]:  # Fortran writes 1.2D+03, but 12D-03 is a code.
        return None
    minus_signs = bool(parts["open"]) + (parts["sign"] not in (None, "+")) + (parts["unit"] == "-")
    number = float(re.sub("[, '’]", "", parts["number"]) + exponent.replace("d", "e"))
    unit = ((parts["before"] or "") + (parts["after"] or "")).replace("\\", "¥") + parts["unit"].strip("-")
    return None if minus_signs > 1 else (-number if minus_signs else number, unit, bool(parts["limit"] or parts["bound"]))


def looks_like_overload(number, usual):
    """True for the ends of displays and registers, such as -9999 and 65535, if they are of another size than usual."""
    digits = f"{abs(number):.14e}".split("e")[0].replace(".", "").rstrip("0")
    is_end = digits in REGISTER_ENDS or re.fullmatch("9{2,}" if number < 0 else "9{3,}", digits)
    return is_end and abs(number) > 9 and abs(number - usual) > abs(number) / 4


def encode(cell, column, decimal):
    """Returns the model's inputs for one cell, a number or a one-hot vector, and a warning, which is usually empty."""
    about, missing = f'"{column["name"]}" is "{cell}"', f'"{column["name"]}" is missing, so its usual value was used'
    if "categories" in column:
        known = column["categories"]
        index = column["fill"] if not cell else known.index(cell) if cell in known else len(known)
        inputs = [i == index for i in range(len(known) + column["other"])]
        return inputs, missing if not cell else "" if any(inputs) else f"{about}, which did not occur in training"
    if unwrapped(cell) in MISSING:
        return [column["fill"] - column["offset"]], missing
    if (found := measurement_in(cell, decimal)) is None:
        raise RowError(f"{about}, which is not a number")
    number, unit, is_limit = found
    if unit and unit not in column["units"]:
        raise RowError(f"{about}, but the model was not trained with that unit")
    number *= column["units"].get(unit, 1)
    deviations = abs(number - column["mean"]) / column["deviation"]
    is_code = number in column["overloads"] or (deviations > 6 and looks_like_overload(number, column["mean"]))
    if abs(number) >= 1e30 or (is_code and not is_limit):
        raise RowError(f"{about}, which is an overload or error code")
    far = f"{about}, which is far outside the training range"
    limit = f"{about}, so the limit was used instead of the true value"
    return [number - column["offset"]], limit if is_limit else far if deviations > 6 else ""


def read_text(path, settings):
    """If the encoding is "auto", picks the one in which the most names of columns and categories appear."""
    data = pathlib.Path(path).read_bytes()
    if data.startswith(b"PK\3\4"):
        raise ValueError("workbooks are not supported; save the table as CSV, or use gossiplab-cli predict")
    if settings["encoding"] != "auto":
        return data.decode(settings["encoding"])
    texts = []
    for encoding in ("utf-16-le", "utf-16-be") if b"\0" in data else ("utf-8", "cp932", "cp1252"):
        with contextlib.suppress(UnicodeError):
            texts.append(data.decode(encoding))
    words = ["\n", *(word for column in settings["columns"] for word in (column["name"], *column.get("categories", [])))]
    return max(texts, key=lambda text: sum(word in text for word in words))


def read_cells(text, separator, settings):
    """Returns the row number and the cells of the model's columns for each row, or None for the cells if the row has
    too few or too many. Raises KeyError if a column is missing."""
    if separator == " ":  # It stands for any run of blanks.
        text = "\n".join(" ".join(line.split()) for line in text.splitlines())
    lines = csv.reader(io.StringIO(text.lstrip("\ufeff"), newline=""), delimiter=separator, strict=True)
    rows = [(number, [cell.strip() for cell in cells]) for number, cells in enumerate(lines, 1)]
    if empty := [str(number) for number, cells in rows if len(cells) > 1 and not any(cells)]:
        print(f"Rows in which every cell is empty get no answer: {len(empty)} (row {', '.join(empty[:20])})", file=sys.stderr)
    rows = [(number, cells) for number, cells in rows if any(cells)]
    columns = settings["columns"]
    positions = [column["position"] for column in columns]
    widths = [len(cells) for _, cells in rows[:200]]
    width = max(widths, key=lambda each: (widths.count(each), each), default=0)
    if settings["header"] and rows:
        names = [re.sub("[ \t\r\n]+", " ", name) or f"column {i}" for i, name in enumerate(rows.pop(0)[1], 1)]
        while len(names) > 1 and names[-1] == f"column {len(names)}" and all(names[-1] != each["name"] for each in columns):
            names.pop()  # Spreadsheets leave trailing separators.
        width = len(names)
        if twice := [column["name"] for column in columns if names.count(column["name"]) > 1]:
            raise ValueError(f'several columns are called "{twice[0]}"; rename those that the model is not to use')
        positions = [names.index(column["name"]) if column["name"] in names else None for column in columns]
    for column, position in zip(columns, positions):
        if position is None or position >= width:
            raise KeyError(column["name"])
    return [(number, None if len(cells) < width or any(cells[width:]) else [cells[position] for position in positions])
            for number, cells in rows]


def proven_decimal(cells):
    """Returns the decimal mark that most unambiguous numbers have, such as 12,5 but not 1,234; or None."""
    balance = sum(bool(measurement_in(cell, ",")) - bool(measurement_in(cell, ".")) for cell in cells)
    return "," if balance > 0 else "." if balance < 0 else None


def choose_decimal(cells, column, settings, others, separator):
    """Returns the decimal mark for the cells of a column. `others` is the mark that the whole table proves, or None."""
    if "categories" in column:
        return "."
    trained, proven = column.get("decimal", settings["decimal"]), proven_decimal(cells)
    if trained != "auto":
        other = "," if trained == "." else "."
        if not proven and other != separator and column["fill"]:
            # A cell such as 50,125 has two readings, a factor of 1000 apart. Is the smaller one nearer to the usual value?
            sizes = [abs(found[0] / column["fill"]) for cell in cells if other in cell and (found := measurement_in(cell, trained))]
            proven = other if 2 * sum(size > 1000**0.5 for size in sizes) > len(sizes) else None
        if proven not in (None, trained):
            raise ValueError(f"{column['name']} does not use the decimal mark {trained!r} of the training table")
        return trained
    marks = {mark for mark in ",." for cell in cells if mark in cell and measurement_in(cell, ".")}
    has_hundreds = any(re.fullmatch(r"[-+]?[1-9]\d\d", cell) for cell in cells)  # As in a column of 985 and 1.152.
    if not proven and separator != "," and ((others or ".") in marks and has_hundreds or "," in marks and not others):
        raise ValueError(f"the decimal mark of {column['name']} is ambiguous; save it without thousands separators, with decimal points")
    return proven or others or "."


def encode_row(cells, columns, decimals):
    """Returns the model's input and the first warning, or None and the reason why the row gets no verdict."""
    if cells is None:
        return None, "it does not have one cell for each column"
    try:
        inputs, warnings = zip(*map(encode, cells, columns, decimals))
    except RowError as error:
        return None, str(error)
    return np.concatenate(inputs), next(filter(None, warnings), "")


def table_samples(path, settings):
    """Returns the row number and the result of encode_row() for each row of a CSV file in the training table's format."""
    text, columns = read_text(path, settings), settings["columns"]
    separators = "\t;|," if settings["separator"] == "auto" else settings["separator"]
    separator = max(separators, key=lambda each: sum(each in line for line in text.splitlines()))
    try:
        rows = read_cells(text, separator, settings)
    except KeyError as missing:
        raise ValueError(f"the column {missing} is missing; the file must have the encoding "
                         f"{settings['encoding']} and the separator {settings['separator']!r} of the training table") from None
    if not rows:
        raise ValueError("there are no rows below the names of the columns")
    by_column = [[cells[i] for _, cells in rows if cells] for i in range(len(columns))]
    others = proven_decimal(cell for cells in by_column for cell in cells)
    decimals = [choose_decimal(cells, column, settings, others, separator) for cells, column in zip(by_column, columns)]
    return [(number, *encode_row(cells, columns, decimals)) for number, cells in rows]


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
        """Yields the row number, the probability of each class, the verdict and a warning for each sample in a file.
        If a sample gets no answer, its probabilities are None and the warning is the reason."""
        samples = table_samples if self.is_table else image_samples
        for row, sample, note in samples(path, self.description["preprocessing"]):
            if sample is None:
                yield row, None, "", note
                continue
            batch = {self.description["input"]["name"]: sample[None].astype(np.float32)}
            probabilities = self.session.run(["probabilities"], batch)[0][0]
            if np.isfinite(probabilities).all():
                yield row, probabilities, self.verdict(probabilities, note), note
            else:
                yield row, None, "", "the model's output is not a number; its training may have diverged"

    def verdict(self, probabilities, warning):
        """A sample is NG if the defect classes together reach the threshold, even if the good class is likeliest.
        A warning adds a question mark."""
        if self.good_class is None:
            return ""
        defect_score = sum(float(p) for name, p in zip(self.classes, probabilities) if name != self.good_class)
        return ("OK" if defect_score < self.threshold else "NG") + ("?" if warning else "")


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
    output.writerow(["file", "row", "class", "probability", "verdict", "error", *(f"p({c})" for c in model.classes), "warning"])
    exit_code = 0
    for file in files:
        try:
            for row, probabilities, verdict, note in model.classify(file):
                if probabilities is None:
                    print(f"{file}{row and f', row {row}'}: {note}", file=sys.stderr)
                    output.writerow([file, row, "", "", "", note, *[""] * len(model.classes), ""])
                    exit_code = 1
                    continue
                best = probabilities.argmax()
                output.writerow([file, row, model.classes[best], probabilities[best], verdict, "", *probabilities, note])
        except Exception as error:  # Decoders raise many types of error, and one bad file must not stop the others.
            print(f"{file}: {error}", file=sys.stderr)
            output.writerow([file, "", "", "", "", error, *[""] * len(model.classes), ""])
            exit_code = 1
    return exit_code


if __name__ == "__main__":
    sys.exit(main())
