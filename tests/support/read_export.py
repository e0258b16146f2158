#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Prints the contents of an exported file as JSON, without using any of the program's code.

usage: read_export.py FILE      The extension selects the format: .xlsx .safetensors .tfevents
"""
import collections
import json
import struct
import sys

import openpyxl


def workbook(path):
    book = openpyxl.load_workbook(path)
    told = {"sheets": {}, "order": book.sheetnames, "charts": [],
            "formats": {cell.coordinate: cell.number_format for row in book.worksheets[0].iter_rows() for cell in row},
            "comments": book.properties.description}
    for sheet in book:
        told["sheets"][sheet.title] = [{cell.column_letter: cell.value for cell in row if cell.value is not None}
                                       for row in sheet.iter_rows()]
        for chart in sheet._charts:
            told["charts"].append([each.yVal.numRef.f.replace("'", "") for each in chart.series])
    return told


def safetensors(path):
    data = open(path, "rb").read()
    size = struct.unpack("<Q", data[:8])[0]
    head = json.loads(data[8:8 + size])
    values = data[8 + size:]
    metadata = head.pop("__metadata__")
    assert all(isinstance(value, str) for value in metadata.values())
    tensors, end = {}, 0
    for name, tensor in head.items():
        begin, behind = tensor["data_offsets"]
        count = 1
        for side in tensor["shape"]:
            count *= side
        assert tensor["dtype"] == "F32" and begin == end and behind == begin + 4 * count
        tensors[name] = {"shape": tensor["shape"], "first": struct.unpack("<f", values[begin:begin + 4])[0]}
        end = behind
    assert end == len(values)
    return {"tensors": tensors, "metadata": metadata}


def masked_crc(data):
    crc = 0xFFFFFFFF
    for byte in data:
        crc ^= byte
        for _ in range(8):
            crc = crc >> 1 ^ (0x82F63B78 if crc & 1 else 0)
    crc ^= 0xFFFFFFFF
    return ((crc >> 15 | crc << 17) + 0xA282EAD8) & 0xFFFFFFFF


def fields(data):
    """Parses a Protocol Buffers message into (field number, value) pairs."""
    def varint(at):
        value = shift = 0
        while True:
            value |= (data[at] & 0x7F) << shift
            shift += 7
            at += 1
            if data[at - 1] < 0x80:
                return value, at
    at = 0
    while at < len(data):
        tag, at = varint(at)
        kind = tag & 7
        if kind == 0:
            value, at = varint(at)
        elif kind == 1:
            value, at = struct.unpack("<d", data[at:at + 8])[0], at + 8
        elif kind == 5:
            value, at = struct.unpack("<f", data[at:at + 4])[0], at + 4
        else:
            assert kind == 2
            size, at = varint(at)
            value, at = data[at:at + size], at + size
            assert len(value) == size
        yield tag >> 3, value


def events(path):
    data = open(path, "rb").read()
    told = {"version": "", "scalars": collections.defaultdict(list), "texts": {}}
    at = 0
    while at < len(data):
        head = data[at:at + 8]
        size = struct.unpack("<Q", head)[0]
        record = data[at + 12:at + 12 + size]
        assert struct.unpack("<I", data[at + 8:at + 12])[0] == masked_crc(head)
        assert struct.unpack("<I", data[at + 12 + size:at + 16 + size])[0] == masked_crc(record)
        at += 16 + size
        event = dict(fields(record))
        if 3 in event:
            told["version"] = event[3].decode()
        for number, value in fields(event.get(5, b"")):
            assert number == 1
            value = dict(fields(value))
            tag = value[1].decode()
            if 2 in value:
                told["scalars"][tag].append([event.get(2, 0), event[1], value[2]])
            else:
                told["texts"][tag] = dict(fields(value[8]))[8].decode()
    return told


READERS = {"xlsx": workbook, "safetensors": safetensors, "tfevents": events}
json.dump(READERS[sys.argv[1].rsplit(".", 1)[1]](sys.argv[1]), sys.stdout)
