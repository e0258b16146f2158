// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/core/result.h"

#include <optional>
#include <string_view>

namespace gossip {

namespace {

/// Returns the index of the argument, from 0, if \p text starts with one of the placeholders %1 to %9.
std::optional<std::size_t> leadingPlaceholder(std::string_view text)
{
    if (text.size() < 2 || text[0] != '%' || text[1] < '1' || text[1] > '9') {
        return std::nullopt;
    }
    return std::size_t(text[1] - '1');
}

}  // namespace

TextArgument::TextArgument(const LocalizedText& message)
    : text(message.text),
      isTranslatable(true),
      arguments(message.arguments)
{}

std::string TextArgument::str() const
{
    return LocalizedText{text, arguments}.str();
}

std::string LocalizedText::str() const
{
    std::string filled;
    std::string_view rest = text;
    while (!rest.empty()) {
        const std::optional<std::size_t> index = leadingPlaceholder(rest);
        if (index && *index < arguments.size()) {
            filled += arguments[*index].str();
            rest.remove_prefix(2);
        } else {
            filled += rest.front();
            rest.remove_prefix(1);
        }
    }
    return filled;
}

}  // namespace gossip
