// SPDX-License-Identifier: GPL-3.0-or-later
#include "model_io/embedded_text.h"
#include "tests/fuzz/fuzz_target.h"

#include <QBuffer>
#include <QImage>

using namespace gossip;

/// The seeds are a hand-built image with a compressed text, and an archive with an uncompressed file.
std::vector<QByteArray> fuzz::seeds()
{
    QImage image(2, 2, QImage::Format_RGB32);
    image.setText(QStringLiteral("gossiplab"), QString(100, QLatin1Char('x')));
    QByteArray png;
    QBuffer buffer(&png);
    must(image.save(&buffer, "PNG"));
    const QByteArray name = "docProps/core.xml";
    const QByteArray sizes("\x03\0\0\0\x03\0\0\0\x11\0\0\0", 12);  // packed, unpacked, of the name and of nothing else
    const QByteArray head("PK\x03\x04\x14\0\0\0\0\0\0\0\0\0\0\0\0\0", 18);
    const QByteArray entry("PK\x01\x02\x14\0\x14\0\0\0\0\0\0\0\0\0\0\0\0\0", 20);
    const QByteArray end("PK\x05\x06\0\0\0\0\x01\0\x01\0\x3F\0\0\0\x32\0\0\0\0\0", 22);
    return {png, head + sizes + name + "abc" + entry + sizes + QByteArray(14, '\0') + name + end};
}

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size)
{
    constexpr std::size_t kMax = 1 << 16;
    const std::string path = fuzz::written("a.bin", {data, size});
    const auto member = exporters::readZipMember(path, "docProps/core.xml", kMax);
    const auto text = exporters::readPngText(path, "gossiplab", kMax);
    fuzz::must((!member || member->size() <= kMax) && (!text || text->size() <= kMax));
    return 0;
}
