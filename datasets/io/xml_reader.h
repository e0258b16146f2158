// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <cstdint>
#include <functional>
#include <span>
#include <string_view>

/// Reads untrusted XML as a stream of events, with Expat. Names are given without their namespace prefix.
namespace gossip::datasets {

/// The attributes of an element. Valid only during the call that passes them.
class XmlAttributes {
public:
    explicit XmlAttributes(const char** pairs) : m_pairs(pairs) {}
    /// Returns the value of an attribute, or an empty text if it is absent.
    [[nodiscard]] std::string_view operator[](std::string_view name) const;

private:
    const char** m_pairs;  ///< Names and values in turn, followed by a null pointer.
};

/// The functions that readXml() calls at the start tag and at the end tag of each element.
struct XmlHandlers {
    std::function<void(std::string_view name, const XmlAttributes& attributes)> open;
    /// Receives the text since the last tag, which is the content of an element without children. Returning false stops
    /// the reading. May be empty.
    std::function<bool(std::string_view name, std::string_view text)> close = {};
};

/// Returns false if a handler stopped the reading, or if the document is not well-formed, is nested too deeply or has a
/// document type declaration. Without one, there are no entities that could expand or name other files.
[[nodiscard]] bool readXml(std::span<const std::uint8_t> bytes, const XmlHandlers& handlers);

}  // namespace gossip::datasets
