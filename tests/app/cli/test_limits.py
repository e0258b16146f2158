# SPDX-License-Identifier: GPL-3.0-or-later
"""Exceeds each limit of the manual, under a cap on memory and processor time, and compares the whole refusal."""
import gzip
import os
import pathlib
import resource
import struct
import tarfile
import unittest
import zlib

import test_study  # It switches to the Python that has Pillow.
from test_study import CLI, run, write_images


def capped(*arguments, megabytes=500, seconds=20, code=2):
    def cap():
        resource.setrlimit(resource.RLIMIT_DATA, (megabytes << 20, megabytes << 20))
        resource.setrlimit(resource.RLIMIT_CPU, (seconds, seconds))

    # The stack of each thread counts as memory, so the number of cores must not matter.
    pinned = ["taskset", "--cpu-list", str(min(os.sched_getaffinity(0)))]
    return run(*pinned, CLI, *arguments, "-q", code=code, preexec_fn=cap).removeprefix("gossiplab-cli: ").replace(os.getcwd() + "/", "").strip()


def write(name, content):
    pathlib.Path(name).write_bytes(content)
    return name


class Limits(test_study.InFolder):
    def test_rows(self):
        self.assertEqual(capped("data", write("a.csv", b"x,y\n" + b"1,a\n" * 1_048_576)),
                         "a.csv: the table exceeds the limit of 1,048,576 rows. Save a part of it")

    def test_columns(self):
        self.assertEqual(capped("data", write("a.csv", b"x,y\n" + b"1," * 5_000_000)),
                         "a.csv: row 2 exceeds the limit of 4,096 columns. Save a part of the table")

    def test_cells(self):
        self.assertEqual(capped("data", write("a.csv.gz", gzip.compress((b"," * 3999 + b"1\n") * 26_000, 1)), megabytes=1500, seconds=60),
                         "a.csv.gz: by row 25000, the table exceeds the limit of 100,000,000 cells. Save a part of it")

    def test_one_cell(self):
        self.assertEqual(capped("data", write("a.csv", b"x,y\n1," + b"a" * 10_000_000)),
                         "a.csv: row 2, column 2 exceeds the limit of 65,536 bytes for a cell. Shorten it")

    def test_one_file(self):
        os.truncate(write("a.csv", b"x,y\n" * 5000), (1 << 30) + 1)
        self.assertEqual(capped("data", "a.csv"), "a.csv: it is larger than 1,073,741,824 bytes")

    def test_pixels(self):
        write_images("parts/OK", 10)
        write_images("parts/NG", 10, spotted=True)
        png = pathlib.Path("parts/NG/000.png").read_bytes()
        header = b"IHDR" + struct.pack(">II", 40_000, 40_000) + png[24:29]
        write("parts/NG/000.png", png[:12] + header + struct.pack(">I", zlib.crc32(header)) + png[33:])
        self.assertIn("NG/000.png (Its 40000 × 40000 pixels would take 1529 MB of memory, but the limit is 1024 MB;",
                      " ".join(capped("data", "parts", code=0).split()))

    def test_files_in_an_archive(self):
        count, entry = 1_000_001, b"PK\1\2" + bytes(24) + struct.pack("<H16x", 5) + b"a.png"
        size = count * len(entry)
        end = (struct.pack("<4sQ12xQQQQ", b"PK\6\6", 44, count, count, size, 0) + struct.pack("<4sIQI", b"PK\6\7", 0, size, 1)
               + b"PK\5\6" + bytes(4) + b"\xff" * 12 + bytes(2))
        self.assertEqual(capped("data", write("a.zip", entry * count + end)), "a.zip contains more than 1000000 files")

    def test_content_of_an_archive(self):
        entry = tarfile.TarInfo("a.png")
        entry.size = (1 << 40) + 1
        self.assertEqual(capped("data", write("a.tar", entry.tobuf(tarfile.GNU_FORMAT) + bytes(1024))),
                         "a.tar is far too large for a dataset of this kind, whose limit is 1.1 TB; it is damaged or the wrong file")

    def test_nested_folders(self):
        write_images("parts/OK", 10)
        write_images("parts/NG", 10, spotted=True)
        os.makedirs("parts" + "/d" * 65)
        self.assertIn(f"The folder {'d/' * 64}d is not read, because it exceeds the limit of 64 levels".replace(" ", ""),
                      "".join(capped("data", "parts", code=0).split()))

    def test_nested_settings(self):
        self.assertEqual(capped("run", write("a.json", b"[" * 500_000)), "[0]" * 16 + ": nested too deeply; the limit is 16 levels")


if __name__ == "__main__":
    unittest.main()
