// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/run/folder/csv_builder.h"

#include "engine/core/text/string_utils.h"

#include <array>
#include <charconv>
#include <cmath>

namespace gossip {

CsvBuilder& CsvBuilder::appendRawField(std::string_view text)
{
    if (!m_atLineStart) {
        m_text += ',';
    }
    m_text += text;
    m_atLineStart = false;
    return *this;
}

CsvBuilder& CsvBuilder::field(std::string_view text)
{
    return appendRawField(csvField(text));
}

CsvBuilder& CsvBuilder::field(double value)
{
    if (std::isnan(value)) {
        return appendRawField("nan");  // to_chars would include the sign of the NaN.
    }
    std::array<char, 32> digits{};
    const auto end = std::to_chars(digits.data(), digits.data() + digits.size(), value).ptr;
    return appendRawField({digits.data(), std::size_t(end - digits.data())});
}

void CsvBuilder::endLine()
{
    m_text += '\n';
    m_atLineStart = true;
}

void CsvBuilder::clear()
{
    m_text.clear();
    m_atLineStart = true;
}

}  // namespace gossip
