// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/core/result.h"

namespace gossip {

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
    for (std::size_t i = 0; i < text.size(); ++i) {
        const bool isPlaceholder = text[i] == '%' && i + 1 < text.size() && text[i + 1] >= '1' && text[i + 1] <= '9';
        const std::size_t number = isPlaceholder ? std::size_t(text[i + 1] - '1') : arguments.size();
        if (number < arguments.size()) {
            filled += arguments[number].str();
            ++i;
        } else {
            filled += text[i];
        }
    }
    return filled;
}

}  // namespace gossip
