# SPDX-License-Identifier: GPL-3.0-or-later
"""Measures the CPU time per image of an exported model with a backbone, on one core: ours, onnxruntime and OpenVINO.

    pip install numpy onnxruntime openvino
    cmake --build build/release --target model_time
    backbone.py build/release/bin/model_time MODEL.onnx [ROUNDS]

Export the model with --fixed-size. The programs take turns after every call, because the speed of a shared machine drifts.
All compute the whole model with 32-bit floats, and none reads an image file.
"""
import os
import subprocess
import sys
import time

import numpy as np
import onnxruntime
import openvino

PROGRAM, MODEL = sys.argv[1:3]
ROUNDS = int(sys.argv[3]) if len(sys.argv) > 3 else 30


def ours():
    print(file=program.stdin, flush=True)
    return float(program.stdout.readline())


def peer(run, batch):
    """Returns a function that measures the seconds per image."""
    def measure():
        began = time.process_time()
        run(batch)
        return (time.process_time() - began) / len(batch)
    return measure


os.sched_setaffinity(0, {min(os.sched_getaffinity(0))})
program = subprocess.Popen([PROGRAM, MODEL], stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True)
options = onnxruntime.SessionOptions()
options.intra_op_num_threads = options.inter_op_num_threads = 1
session = onnxruntime.InferenceSession(MODEL, options, providers=["CPUExecutionProvider"])
name, shape = session.get_inputs()[0].name, session.get_inputs()[0].shape[1:]

rivals = {"Gossip Lab": ours}
for size in 1, 4:
    batch = np.random.default_rng(1).integers(0, 256, (size, *shape)).astype(np.float32)
    graph = openvino.Core().read_model(MODEL)
    graph.reshape(list(batch.shape))  # OpenVINO is fastest with a fixed shape.
    compiled = openvino.compile_model(graph, "CPU", {"INFERENCE_NUM_THREADS": 1, "INFERENCE_PRECISION_HINT": "f32"})
    rivals[f"onnxruntime {onnxruntime.__version__}, batch {size}"] = peer(lambda x: session.run(None, {name: x}), batch)
    rivals[f"OpenVINO {openvino.__version__.split('-')[0]}, batch {size}"] = peer(compiled, batch)
# The first round only warms up.
times = 1000 * np.array([[measure() for measure in rivals.values()] for _ in range(ROUNDS + 1)])[1:]

print(f"| {shape[2]} × {shape[1]} pixels | Median, ms | Fastest, ms | Median of the ratios to ours |\n|---|--:|--:|--:|")
for rival, each in zip(rivals, times.T):
    print(f"| {rival} | {np.median(each):.0f} | {each.min():.0f} | {np.median(each / times[:, 0]):.2f} |")
