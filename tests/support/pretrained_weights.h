// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QFile>
#include <QtGlobal>

#include <string>

namespace gossip::test {

/// Returns the path of the real DINOv2-small weights, which tests/run.sh --all downloads, or an empty string if they
/// are missing. The test should then call QSKIP. In CI, missing weights end the test as a failure.
inline std::string pretrainedWeights()
{
    const char* file = GOSSIP_SOURCE_DIR "/build/pretrained/gossiplab/models/dinov2-small.safetensors";
    if (QFile::exists(QString::fromUtf8(file))) {
        return file;
    }
    if (!qEnvironmentVariableIsEmpty("CI")) {
        qFatal("The pretrained weights are required in CI");
    }
    return {};
}

}  // namespace gossip::test
