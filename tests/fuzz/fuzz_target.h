// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/core/result.h>
#include <gossip/core/utf8.h>

#include <QByteArray>
#include <QDir>
#include <QFile>
#include <QTemporaryDir>

#include <cstdint>
#include <cstdlib>
#include <span>
#include <string>
#include <vector>

/// What libFuzzer's targets have in common. Each is one file tests/fuzz/read_*.cpp with seeds() and
/// LLVMFuzzerTestOneInput(). The last argument of the program is the folder with the inputs that are worth keeping, or
/// one input to repeat.
namespace gossip::fuzz {

/// Good inputs to begin with.
std::vector<QByteArray> seeds();

/// A broken promise ends the program, and libFuzzer keeps the input.
inline void must(bool holds)
{
    if (!holds) {
        std::abort();
    }
}

/// Nothing in it that would break a line or steer a terminal.
inline bool isOneLine(const std::string& text)
{
    return truncateForDisplay(text, text.size()) == text;
}

inline void mustBeOneSentence(const LocalizedText& message)
{
    must(!message.text.empty() && isOneLine(message.str()));
}

/// A folder that goes with the program.
inline const QTemporaryDir& ownFolder()
{
    static const QTemporaryDir folder;
    return folder;
}

/// The path of a file with this content.
inline std::string written(const char* name, std::span<const std::uint8_t> content)
{
    QFile file(ownFolder().filePath(QString::fromLatin1(name)));
    must(file.open(QIODevice::WriteOnly | QIODevice::Truncate) &&
         file.write(reinterpret_cast<const char*>(content.data()), qint64(content.size())) == qint64(content.size()));
    return file.fileName().toStdString();
}

}  // namespace gossip::fuzz

/// Called by libFuzzer before all else. Not inline, which would leave it out: each program has one source.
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
