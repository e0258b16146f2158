// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/report/export/embedded_text.h"
#include "tests/datasets/support/user_files.h"
#include "tests/fuzz/fuzz_target.h"

#include <QBuffer>
#include <QImage>

using namespace gossip;

/// An image with a compressed text, and archives with a deflated and a stored file.
std::vector<QByteArray> fuzz::seeds()
{
    QImage image(2, 2, QImage::Format_RGB32);
    image.setText(QStringLiteral("gossiplab"), QString(100, QLatin1Char('x')));
    QByteArray png;
    QBuffer buffer(&png);
    must(image.save(&buffer, "PNG"));
    const user_files::Files files{{"docProps/core.xml", "abc"}};
    return {png, user_files::zip(files), user_files::zip(files, {.packed = false})};
}

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size)
{
    constexpr std::size_t kMax = 1 << 16;
    const std::string path = fuzz::written("a.bin", {data, size});
    const auto member = io::readZipMember(path, "docProps/core.xml", kMax);
    const auto text = io::readPngText(path, "gossiplab", kMax);
    fuzz::must((!member || member->size() <= kMax) && (!text || text->size() <= kMax));
    return 0;
}
