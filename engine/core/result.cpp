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

TextArgument::TextArgument(std::string literal) : text(std::move(literal)) {}

TextArgument::TextArgument(const char* literal) : text(literal) {}

TextArgument::TextArgument(const LocalizedText& message)
    : text(message.text),
      isTranslatable(true),
      arguments(message.arguments)
{}

TextArgument::TextArgument(const TextArgument& other) = default;
TextArgument::TextArgument(TextArgument&& other) noexcept = default;
TextArgument& TextArgument::operator=(const TextArgument& other) = default;
TextArgument& TextArgument::operator=(TextArgument&& other) noexcept = default;
TextArgument::~TextArgument() = default;

std::string TextArgument::str() const
{
    return LocalizedText{text, arguments}.str();
}

TextArgument translatable(std::string text)
{
    TextArgument argument(std::move(text));
    argument.isTranslatable = true;
    return argument;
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

Error error(std::string_view text, std::vector<TextArgument> arguments, FailureKind kind)
{
    return Error{LocalizedText{std::string(text), std::move(arguments)}, kind};
}

}  // namespace gossip
