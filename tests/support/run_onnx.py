# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs a model with onnxruntime: run_onnx.py MODEL SAMPLES C H W OUT

SAMPLES holds N x C x H x W little-endian floats (N x C for a table). OUT receives, as floats, the logits of all samples,
their probabilities, and the logits of the first sample run alone. Fails unless OpenCV computes the same probabilities.
"""
import pathlib
import sys

import cv2
import numpy
import onnx
import onnxruntime

model, samples_file, channels, height, width, out = sys.argv[1:]
onnx.checker.check_model(model, full_check=True)
# The logits allow a stricter comparison. Protobuf merges messages, so these bytes, graph { output { name: "logits" } },
# make them a second output.
LOGITS_OUTPUT = b"\x3a\x0a\x62\x08\x0a\x06logits"
session = onnxruntime.InferenceSession(pathlib.Path(model).read_bytes() + LOGITS_OUTPUT, providers=["CPUExecutionProvider"])
name = session.get_inputs()[0].name
shape = [int(channels)] if name == "rows" else [int(channels), int(height), int(width)]
samples = numpy.fromfile(samples_file, "<f4").reshape(-1, *shape)

probabilities, logits = session.run(None, {name: samples})
(alone,) = session.run(["logits"], {name: samples[:1]})  # The batch size must not be fixed in the file.
numpy.concatenate([logits, probabilities, alone]).astype("<f4").tofile(out)

for count in (1, len(samples)):
    net = cv2.dnn.readNetFromONNX(model)
    net.setInput(samples[:count])
    numpy.testing.assert_allclose(net.forward(), probabilities[:count], atol=1e-4, err_msg="OpenCV differs")
