// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/learning/model_files/image_fit.h"

#include <onnx/onnx_pb.h>

/// The two ends of a graph that takes an image of any size. GraphBuilder adds the network between them.
namespace gossip {

/// Adds the input kAnySizeInputName, and the ONNX nodes that turn it into the tensor kImageInputName, 1 × C × H × W.
/// They repeat processImage() and writeSample() of datasets/images, so the two must be changed together.
void addImageFit(onnx::GraphProto& graph, const ImageFit& fit);

/// Adds the ONNX nodes that read the logits and the probabilities of one image, and puts their outputs first: the
/// score, the verdict and the class, as decideVerdict() gives them, or without a good class the class and its
/// probability.
void addDecision(onnx::GraphProto& graph, const TrainedModel& model);

}  // namespace gossip
