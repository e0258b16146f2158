# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs a model with onnxruntime: run_onnx.py MODEL SAMPLES C H W OUT

SAMPLES holds N x C x H x W little-endian floats (N x C for a table). OUT receives, as floats, the logits of all samples,
their probabilities, and the logits of the first sample run alone.
"""
import sys

import numpy
import onnxruntime

model, samples_file, channels, height, width, out = sys.argv[1:]
session = onnxruntime.InferenceSession(model, providers=["CPUExecutionProvider"])
name = session.get_inputs()[0].name
shape = [int(channels)] if name == "rows" else [int(channels), int(height), int(width)]
samples = numpy.fromfile(samples_file, "<f4").reshape(-1, *shape)

probabilities, logits = session.run(None, {name: samples})  # Callers rely on this order.
(alone,) = session.run(["logits"], {name: samples[:1]})  # The batch size must not be fixed in the file.
numpy.concatenate([logits, probabilities, alone]).astype("<f4").tofile(out)
