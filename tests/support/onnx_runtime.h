// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QProcess>
#include <QString>
#include <QTest>

namespace gossip::test {

/// Returns the Python interpreter of the virtual environment into which tests/run.sh --all installs the runtimes and
/// Pillow.
inline QString pythonWithOnnxRuntime()
{
    return QStringLiteral(GOSSIP_SOURCE_DIR "/build/venv/bin/python");
}

/// Skips the test, or fails it in CI, if that environment is missing. Call it last in initTestCase().
inline void requireOnnxRuntime()
{
    if (QProcess::execute(pythonWithOnnxRuntime(),
                          {QStringLiteral("-c"), QStringLiteral("import cv2, onnxruntime, PIL")}) != 0) {
        QVERIFY2(qEnvironmentVariableIsEmpty("CI"), "onnxruntime, OpenCV and Pillow are required in CI");
        QSKIP(
            "onnxruntime, OpenCV or Pillow is not installed (tests/run.sh --all installs them): nothing was compared");
    }
}

}  // namespace gossip::test
