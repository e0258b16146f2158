// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/io/xml_reader.h"

#include <expat.h>

#include <algorithm>
#include <cstddef>
#include <memory>
#include <string>

namespace gossip::datasets {
namespace {

constexpr int kMaxXmlDepth = 64;
/// XML_Parse() takes the size as an int, so a document is passed in chunks.
constexpr std::size_t kXmlChunkBytes = std::size_t{1} << 24U;

std::string_view withoutXmlPrefix(std::string_view name)
{
    // Without a colon, npos + 1 is 0, which keeps the whole name.
    return name.substr(name.find(':') + 1);
}

/// The state of one call of readXml(). Expat passes it to the callbacks as their user data.
struct XmlReading {
    XML_Parser parser;
    const XmlHandlers& handlers;
    std::string text = {};
    int depth = 0;
    bool isStopped = false;  ///< Expat may deliver further events after it was stopped.

    static XmlReading& of(void* self) { return *static_cast<XmlReading*>(self); }

    void stop()
    {
        isStopped = true;
        XML_StopParser(parser, XML_FALSE);
    }

    void open(const char* name, const char** attributes)
    {
        text.clear();
        ++depth;
        if (depth > kMaxXmlDepth) {
            stop();
        } else if (!isStopped) {
            handlers.open(withoutXmlPrefix(name), XmlAttributes(attributes));
        }
    }

    void close(const char* name)
    {
        --depth;
        if (!isStopped && handlers.close && !handlers.close(withoutXmlPrefix(name), text)) {
            stop();
        }
        text.clear();
    }
};

}  // namespace

std::string_view XmlAttributes::operator[](std::string_view name) const
{
    for (const char** pair = m_pairs; *pair != nullptr; pair += 2) {
        if (withoutXmlPrefix(pair[0]) == name) {
            return pair[1];
        }
    }
    return {};
}

bool readXml(std::span<const std::uint8_t> bytes, const XmlHandlers& handlers)
{
    const std::unique_ptr<XML_ParserStruct, void (*)(XML_Parser)> parser(XML_ParserCreate(nullptr), XML_ParserFree);
    if (!parser) {
        return false;
    }
    XmlReading reading{parser.get(), handlers};
    XML_SetUserData(parser.get(), &reading);
    XML_SetElementHandler(
        parser.get(), [](void* self, const char* name, const char** pairs) { XmlReading::of(self).open(name, pairs); },
        [](void* self, const char* name) { XmlReading::of(self).close(name); });
    XML_SetCharacterDataHandler(parser.get(), [](void* self, const char* text, int size) {
        XmlReading::of(self).text.append(text, std::size_t(size));
    });
    XML_SetStartDoctypeDeclHandler(
        parser.get(), [](void* self, const char*, const char*, const char*, int) { XmlReading::of(self).stop(); });
    do {
        const std::size_t size = std::min(bytes.size(), kXmlChunkBytes);
        const char* chunk = reinterpret_cast<const char*>(bytes.data());
        const bool isLastChunk = size == bytes.size();
        if (XML_Parse(parser.get(), chunk, int(size), int(isLastChunk)) != XML_STATUS_OK) {
            return false;
        }
        bytes = bytes.subspan(size);
    } while (!bytes.empty());
    return true;
}

}  // namespace gossip::datasets
