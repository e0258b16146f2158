# SPDX-License-Identifier: GPL-3.0-or-later
"""Measures the CPU time per image of an exported model with a backbone, on one core: ours, onnxruntime and OpenVINO.

    pip install numpy onnx onnxruntime openvino nncf
    cmake --build build/release --target model_time
    backbone.py build/release/bin/model_time MODEL.onnx [ROUNDS]

Export the model with --fixed-size. The programs take turns after every call, because the speed of a shared machine drifts.
All compute the whole model, and none reads an image file. The runtimes get it as exported, without the nodes that keep
OpenVINO from bfloat16, and quantized with their own tools. Only the speed of those is measured, not their answers.
"""
import os
import subprocess
import sys
import tempfile
import time

# These would send telemetry.
sys.modules["openvino.tools.ovc"] = sys.modules["openvino_telemetry"] = None
import nncf
import numpy as np
import onnx
import onnxruntime.quantization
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
folder = tempfile.TemporaryDirectory()
plain, quantized = (f"{folder.name}/{each}.onnx" for each in ("plain", "quantized"))
model = onnx.load(MODEL)
for node in model.graph.node:
    if node.op_type == "LeakyRelu":
        node.op_type = "Identity"
        node.ClearField("attribute")
onnx.save(model, plain)
onnxruntime.quantization.quantize_dynamic(plain, quantized, op_types_to_quantize=["MatMul"], per_channel=True, reduce_range=True)
name, shape = model.graph.input[0].name, [each.dim_value for each in model.graph.input[0].type.tensor_type.shape.dim[1:]]
batch = np.random.default_rng(1).integers(0, 256, (1, *shape)).astype(np.float32)


def in_onnxruntime(file):
    session = onnxruntime.InferenceSession(file, options, providers=["CPUExecutionProvider"])
    return peer(lambda x: session.run(None, {name: x}), batch)


def in_openvino(file, convert=lambda graph: graph, **settings):
    graph = openvino.Core().read_model(file)
    graph.reshape(list(batch.shape))  # OpenVINO is fastest with a fixed shape.
    return peer(openvino.compile_model(convert(graph), "CPU", {"INFERENCE_NUM_THREADS": 1, **settings}), batch)


def with_nncf(graph):
    return nncf.quantize(graph, nncf.Dataset([batch]), subset_size=1, model_type=nncf.ModelType.TRANSFORMER)


ort, vino = f"onnxruntime {onnxruntime.__version__}", f"OpenVINO {openvino.__version__.split('-')[0]}"
rivals = {"Gossip Lab": ours,
          f"{ort}, as exported": in_onnxruntime(MODEL), f"{ort}, 32 bits": in_onnxruntime(plain),
          f"{ort}, quantized": in_onnxruntime(quantized),
          f"{vino}, as exported": in_openvino(MODEL), f"{vino}, 32 bits": in_openvino(plain, INFERENCE_PRECISION_HINT="f32"),
          f"{vino}, quantized": in_openvino(plain, with_nncf)}
# The first round only warms up.
times = 1000 * np.array([[measure() for measure in rivals.values()] for _ in range(ROUNDS + 1)])[1:]

print(f"| {shape[2]} × {shape[1]} pixels | Median, ms | Fastest, ms | Median of the ratios to ours |\n|---|--:|--:|--:|")
for rival, each in zip(rivals, times.T):
    print(f"| {rival} | {np.median(each):.0f} | {each.min():.0f} | {np.median(each / times[:, 0]):.2f} |")
