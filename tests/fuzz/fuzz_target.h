// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/result.h"
#include "engine/core/text/utf8.h"

#include <QByteArray>
#include <QDir>
#include <QFile>
#include <QTemporaryDir>

#include <cstdint>
#include <cstdlib>
#include <span>
#include <string>
#include <vector>

/// Code shared by the libFuzzer targets. Each target is a file tests/fuzz/read_*.cpp that defines seeds() and
/// LLVMFuzzerTestOneInput(). The program's last argument is the corpus folder, or a single input to reproduce.
namespace gossip::fuzz {

/// Returns valid inputs for the initial corpus.
std::vector<QByteArray> seeds();

/// Aborts if an invariant is violated, so that libFuzzer saves the input.
inline void must(bool holds)
{
    if (!holds) {
        std::abort();
    }
}

/// Returns true if the text has no line breaks or terminal control characters.
inline bool isOneLine(const std::string& text)
{
    return truncateForDisplay(text, text.size()) == text;
}

inline void mustBeOneSentence(const LocalizedText& message)
{
    must(!message.text.empty() && isOneLine(message.str()));
}

/// Returns a temporary folder that is removed when the program exits.
inline const QTemporaryDir& ownFolder()
{
    static const QTemporaryDir folder;
    return folder;
}

/// Writes a temporary file and returns its path.
inline std::string written(const char* name, std::span<const std::uint8_t> content)
{
    QFile file(ownFolder().filePath(QString::fromLatin1(name)));
    must(file.open(QIODevice::WriteOnly | QIODevice::Truncate) &&
         file.write(reinterpret_cast<const char*>(content.data()), qint64(content.size())) == qint64(content.size()));
    return file.fileName().toStdString();
}

}  // namespace gossip::fuzz

/// libFuzzer calls this first. It is not inline, because it would then not be emitted; each program has only one source
/// file.
extern "C" int LLVMFuzzerInitialize(int* count, char*** arguments)
{
    const QDir kept(QString::fromLocal8Bit((*arguments)[*count - 1]));
    int number = 0;
    for (const QByteArray& seed : kept.exists() ? gossip::fuzz::seeds() : std::vector<QByteArray>()) {
        QFile file(kept.filePath(QStringLiteral("seed%1").arg(number++)));
        gossip::fuzz::must(file.open(QIODevice::WriteOnly) && file.write(seed) == seed.size());
    }
    return 0;
}
