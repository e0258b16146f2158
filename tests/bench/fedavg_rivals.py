# SPDX-License-Identifier: GPL-3.0-or-later
"""The FedAvg job of versus_flower.py in PyTorch, as a plain loop and in Flower's simulation.

Both get every advantage that needs no other algorithm: the images are decoded once per process and stay in memory, there
is no DataLoader, the layout is channels_last, and the model is evaluated only at the end.
"""
import functools
import gzip
import json
import os
import pathlib

import numpy
import torch
from torch import nn
from torch.nn import functional

PIXEL_MEAN, PIXEL_DEVIATION = 72.94, 90.02  # These are Fashion-MNIST's, on a scale from 0 to 255.

torch.set_num_threads(1)  # Threads that share such small steps wait for each other by spinning, which inflates the CPU time.


def lenet5():
    return nn.Sequential(
        nn.Conv2d(1, 6, 5, padding=2), nn.ReLU(), nn.MaxPool2d(2),
        nn.Conv2d(6, 16, 5), nn.ReLU(), nn.MaxPool2d(2),
        nn.Flatten(), nn.Linear(400, 120), nn.ReLU(), nn.Linear(120, 84), nn.ReLU(), nn.Linear(84, 10),
    ).to(memory_format=torch.channels_last)


@functools.cache
def load(folder, split):
    """Returns the images, as bytes of shape N × 1 × 28 × 28, and the labels of the split "train" or "t10k"."""
    def values(name, header):
        content = gzip.decompress(pathlib.Path(folder, f"{split}-{name}-ubyte.gz").read_bytes())
        return torch.tensor(numpy.frombuffer(content, numpy.uint8, offset=header))

    return values("images-idx3", 16).view(-1, 1, 28, 28), values("labels-idx1", 8).long()


def standardized(images):
    return ((images.float() - PIXEL_MEAN) / PIXEL_DEVIATION).contiguous(memory_format=torch.channels_last)


def train(job, model, worker, round_number):
    """Takes one worker's local steps on its share of the samples."""
    images, labels = load(job["data"], "train")
    share = torch.arange(worker, len(labels), job["workers"])
    generator = torch.Generator().manual_seed(round_number * job["workers"] + worker)
    batches = share[torch.randperm(len(share), generator=generator)].split(job["batch"])
    parameters = list(model.parameters())
    for batch in batches[:job["local_steps"]]:
        loss = functional.cross_entropy(model(standardized(images[batch])), labels[batch])
        gradients = torch.autograd.grad(loss, parameters)
        with torch.no_grad():  # torch.optim would cost each process more than a second and 100 MiB to import.
            for parameter, gradient in zip(parameters, gradients):
                parameter.sub_(gradient, alpha=job["learning_rate"])


@torch.inference_mode()
def report(job, model, name):
    images, labels = load(job["data"], "t10k")
    answers = torch.cat([model(standardized(part)).argmax(1) for part in images.split(250)])
    result = {"name": name, "accuracy": (answers == labels).float().mean().item()}
    pathlib.Path(job["result"]).write_text(json.dumps(result))


def run_pytorch(job):
    torch.manual_seed(1)
    shared, local = lenet5(), lenet5()
    for round_number in range(1, job["rounds"] + 1):
        total = 0
        for worker in range(job["workers"]):
            local.load_state_dict(shared.state_dict())
            train(job, local, worker, round_number)
            total += torch.cat([parameter.detach().flatten() for parameter in local.parameters()])
        nn.utils.vector_to_parameters(total / job["workers"], shared.parameters())
    report(job, shared, f"PyTorch {torch.__version__.split('+')[0]}, one thread")


def run_flower(job):
    # Flower is imported here, so that the plain loop does not pay for it.
    import flwr
    from flwr.app import ArrayRecord, Message, MetricRecord, RecordDict
    from flwr.clientapp import ClientApp
    from flwr.serverapp import ServerApp
    from flwr.serverapp.strategy import FedAvg
    from flwr.simulation import run_simulation

    client, server = ClientApp(), ServerApp()

    @client.train()
    def train_client(message, context):
        model = lenet5()
        model.load_state_dict(message.content["arrays"].to_torch_state_dict())
        train(job, model, context.node_config["partition-id"], message.content["config"]["server-round"])
        reply = {"arrays": ArrayRecord(model.state_dict()), "metrics": MetricRecord({"num-examples": 1})}
        return Message(RecordDict(reply), reply_to=message)

    class StrictFedAvg(FedAvg):
        def aggregate_train(self, server_round, replies):
            # Flower would go on without a failed client, and so do less work than the others.
            replies = list(replies)
            if sum(not reply.has_error() for reply in replies) != job["workers"]:
                raise RuntimeError("A client has failed.")
            return super().aggregate_train(server_round, replies)

    @server.main()
    def serve(grid, _):
        torch.manual_seed(1)
        model = lenet5()
        strategy = StrictFedAvg(fraction_evaluate=0.0, min_train_nodes=job["workers"], min_available_nodes=job["workers"])
        result = strategy.start(grid, ArrayRecord(model.state_dict()), num_rounds=job["rounds"])
        model.load_state_dict(result.arrays.to_torch_state_dict())
        report(job, model, f"Flower {flwr.__version__}, simulation")

    # One client trains on each core; Flower's default would give each client two.
    resources = {"init_args": {"num_cpus": len(os.sched_getaffinity(0))}, "client_resources": {"num_cpus": 1, "num_gpus": 0.0}}
    run_simulation(server, client, job["workers"], backend_config=resources)
